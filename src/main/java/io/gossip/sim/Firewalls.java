package io.gossip.sim;

import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Firewall rules that reject a host's inbound traffic from certain senders. */
final class Firewalls {
  private static final long ICMP_INTERVAL_MILLIS = 1_000;
  private static final int ICMP_BURST = 6;

  private record Route(MemberAddress from, MemberAddress to) {}

  private static final class Rule {
    final Rejection rejection;

    /** The time at which the ICMP rate limit allows a full burst again. */
    long refilledAt;

    Rule(Rejection rejection) {
      this.rejection = rejection;
    }
  }

  private final Map<Route, Rule> rules = new HashMap<>();

  void reject(MemberAddress from, MemberAddress to, Rejection rejection) {
    rules.put(new Route(from, to), new Rule(rejection));
  }

  /** Removes all rules of a host. */
  void open(MemberAddress host) {
    rules.keySet().removeIf(route -> route.to().equals(host));
  }

  void clear() {
    rules.clear();
  }

  boolean rejects(MemberAddress from, MemberAddress to) {
    return rule(from, to) != null;
  }

  /** Passes a packet to the firewall, and returns whether the sender is told of a rejection. */
  boolean responds(long now, MemberAddress from, MemberAddress to) {
    Rule rule = rule(from, to);
    if (rule == null || rule.rejection == Rejection.RESET) {
      return rule != null;
    }
    long refilledAt = Math.max(now, rule.refilledAt) + ICMP_INTERVAL_MILLIS;
    if (refilledAt - now > ICMP_BURST * ICMP_INTERVAL_MILLIS) {
      return false;
    }
    rule.refilledAt = refilledAt;
    return true;
  }

  private @Nullable Rule rule(MemberAddress from, MemberAddress to) {
    return rules.isEmpty() ? null : rules.get(new Route(from, to));
  }
}
