package io.gossip.core.protocol.sync;

import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.NotListed;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether other members list this peer. A member that refuses a newcomer (a Nomad server, or
 * Consul in another datacenter) still responds to the join, so only a later response reveals the
 * refusal (memberlist §16.14).
 *
 * <p>Each seed is tracked separately, and only that seed can clear its refusal: refused peers list
 * each other, which proves nothing. Other members count only while nobody lists this peer, so that
 * one misconfigured member cannot take a whole cluster out of service.
 */
public final class JoinVerifier {
  /** Time for a join to reach the members that were not contacted directly. */
  private static final long SETTLE_MILLIS = 5_000;

  /** Responses must omit this peer for this long: an overloaded cluster spreads a join slowly. */
  private static final long LASTING_MILLIS = 10_000;

  /** One response may predate the join, so a single omission proves nothing. */
  private static final int ENOUGH = 2;

  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long MAX_PAUSE_MILLIS = 30_000;

  /** From this age on, a check repeats the full state in case the seed has lost it. */
  private static final long RESEND_MILLIS = 1_000;

  /**
   * A refusal expires after this many of the longest pauses without a response that confirms it.
   */
  private static final int EXPIRY_PAUSES = 4;

  private static final int MAX_TRACKED = 8;

  private final SwimContext context;

  /** The current addresses of each configured seed. */
  private final Map<String, Set<MemberAddress>> seeds = new HashMap<>();

  /** Seeds that have not been seen to list this peer, by address. */
  private final Map<MemberAddress, Seed> unconfirmed = new LinkedHashMap<>();

  /** Members whose responses omitted this peer since any member last listed it. */
  private final Set<String> omittedBy = new LinkedHashSet<>();

  private Omissions byAnyone = new Omissions();
  private long joinedAt = -1;
  private boolean listed;
  private boolean listedByForeignSeed;

  /** Consecutive responses that omit this peer. */
  private static final class Omissions {
    int count;
    long first;
    long last;

    void add(long now) {
      first = count++ == 0 ? now : first;
      last = now;
    }

    boolean lasting() {
      return count >= ENOUGH && last - first >= LASTING_MILLIS;
    }

    void shift(long millis) {
      first += millis;
      last += millis;
    }
  }

  private static final class Seed {
    final Omissions omissions = new Omissions();
    final String name;

    /** Whether it runs Serf or memberlist instead of vertx-gossip. */
    final boolean foreign;

    /** Whether it is part of the initial join, which readiness waits for. */
    final boolean initial;

    /** Whether it lists this peer's name at another address. */
    boolean elsewhere;

    long checkAt = Long.MAX_VALUE;

    Seed(String name, boolean foreign, boolean initial) {
      this.name = name;
      this.foreign = foreign;
      this.initial = initial;
    }
  }

  /**
   * A request to send to a seed.
   *
   * @param resend whether to send the full state instead of an anonymous query
   */
  record Check(MemberAddress seed, boolean resend) {}

  JoinVerifier(SwimContext context) {
    this.context = context;
  }

  /** Whether this state lists this peer as present at its current address. */
  boolean lists(PushPull exchange) {
    NodeState own = named(exchange);
    return own != null && present(own) && own.address().samePlace(context.self().address());
  }

  /** The entry for this peer's name, or {@code null}. */
  @Nullable NodeState named(PushPull exchange) {
    for (NodeState node : exchange.nodes()) {
      if (context.self().is(node.name())) {
        return node;
      }
    }
    return null;
  }

  static boolean present(NodeState node) {
    return node.state() == NodeState.ALIVE || node.state() == NodeState.SUSPECT;
  }

  /** Records the addresses of a configured seed. A failed lookup keeps the previous ones. */
  void resolved(String seed, List<MemberAddress> addresses) {
    if (!addresses.isEmpty()) {
      Set<MemberAddress> folded = new HashSet<>();
      addresses.forEach(address -> folded.add(address.folded()));
      seeds.put(seed, folded);
      unconfirmed.keySet().removeIf(address -> !isSeed(address));
    }
  }

  private boolean isSeed(MemberAddress folded) {
    return seeds.values().stream().anyMatch(addresses -> addresses.contains(folded));
  }

  /** Whether no Serf or memberlist seed has been joined yet, although the cluster has. */
  boolean needsForeignSeed() {
    return joinedAt >= 0
        && !listedByForeignSeed
        && unconfirmed.values().stream().noneMatch(seed -> seed.foreign);
  }

  /**
   * Handles the response to a join, which shows the cluster as it was before.
   *
   * @param foreign whether the response came from Serf or memberlist
   */
  void joined(long now, PushPull exchange, MemberAddress from, boolean foreign, Effects out) {
    if (joinedAt < 0) {
      joinedAt = now;
    }
    MemberAddress address = from.folded();
    if (!isSeed(address) || exchange.nodes().isEmpty()) {
      return;
    }
    if (lists(exchange)) {
      unconfirmed.remove(address);
      listedByForeignSeed |= foreign;
    } else if ((foreign || !context.config().detection().digests())
        && !unconfirmed.containsKey(address)) {
      // A vertx-gossip seed needs no extra request: if it refuses, CatchUp fails and falls back
      // to a full exchange.
      Seed seed = track(now, address, foreign);
      if (seed != null) {
        checkAfter(0, now, seed, out);
      }
    }
  }

  /** Handles a member's full state, or its entry for this peer, outside a join. */
  void told(long now, PushPull exchange, MemberAddress from, Effects out) {
    if (joinedAt < 0) {
      return;
    }
    MemberAddress address = from.folded();
    if (lists(exchange)) {
      Seed seed = unconfirmed.remove(address);
      listedByForeignSeed |= seed != null && seed.foreign;
      listed |= now - joinedAt >= SETTLE_MILLIS;
      byAnyone = new Omissions();
      omittedBy.clear();
      return;
    }
    if (isSeed(address)) {
      omittedBySeed(now, exchange, address, out);
    }
    if (now - joinedAt >= SETTLE_MILLIS) {
      byAnyone.add(now);
      String name = nameAt(from);
      omittedBy.remove(name);
      if (omittedBy.size() >= MAX_TRACKED) {
        omittedBy.remove(omittedBy.iterator().next());
      }
      omittedBy.add(name);
    }
  }

  private void omittedBySeed(long now, PushPull exchange, MemberAddress address, Effects out) {
    Seed seed = unconfirmed.get(address);
    if (seed == null) {
      Entry member = context.members().at(address);
      seed = track(now, address, member != null && !member.ours());
    }
    if (seed != null) {
      NodeState held = named(exchange);
      seed.elsewhere = held != null && present(held);
      seed.omissions.add(now);
      checkAfter(pause(now, seed), now, seed, out);
    }
  }

  private @Nullable Seed track(long now, MemberAddress address, boolean foreign) {
    if (unconfirmed.size() >= MAX_TRACKED) {
      return null;
    }
    Seed seed = new Seed(nameAt(address), foreign, now - joinedAt < SETTLE_MILLIS);
    unconfirmed.put(address, seed);
    return seed;
  }

  private String nameAt(MemberAddress address) {
    Entry member = context.members().at(address);
    return member == null ? address.toString() : member.name();
  }

  /** Doubles with each check, with one check at the moment when a refusal becomes certain. */
  private static long pause(long now, Seed seed) {
    long age = now - seed.omissions.first;
    long longest = age < LASTING_MILLIS ? LASTING_MILLIS - age : MAX_PAUSE_MILLIS;
    return Math.max(FIRST_PAUSE_MILLIS, Math.min(age, longest));
  }

  private static void checkAfter(long millis, long now, Seed seed, Effects out) {
    if (now + millis < seed.checkAt) {
      seed.checkAt = now + millis;
      out.wakeAfter(millis, new Wakeup.ListingDue());
    }
  }

  /**
   * Returns the checks that are due. The caller reports each to {@link #told} or {@link #failed}.
   */
  List<Check> due(long now, Effects out) {
    List<Check> checks = new ArrayList<>();
    long next = Long.MAX_VALUE;
    for (Map.Entry<MemberAddress, Seed> each : unconfirmed.entrySet()) {
      Seed seed = each.getValue();
      if (seed.checkAt <= now) {
        seed.checkAt = Long.MAX_VALUE;
        boolean old = seed.omissions.count > 0 && now - seed.omissions.first >= RESEND_MILLIS;
        // Announcing a name that is in use can make a Serf agent shut down.
        checks.add(new Check(each.getKey(), old && !seed.elsewhere));
      }
      next = Math.min(next, seed.checkAt);
    }
    if (checks.isEmpty() && next != Long.MAX_VALUE) {
      out.wakeAfter(next - now, new Wakeup.ListingDue()); // the timer fired early
    }
    return checks;
  }

  /** Handles a request that got no usable response. Silence is not a refusal. */
  void failed(long now, MemberAddress from, Effects out) {
    Seed seed = unconfirmed.get(from.folded());
    if (seed != null && !seed.omissions.lasting()) {
      unconfirmed.remove(from.folded());
    } else if (seed != null) {
      checkAfter(pause(now, seed), now, seed, out);
    }
  }

  /** Whether a random member should be asked if it lists this peer. */
  boolean unsure(long now) {
    return joinedAt >= 0 && now - joinedAt >= SETTLE_MILLIS && (!listed || byAnyone.count > 0);
  }

  /** Expires old refusals and updates {@code Self.refused}. Called after every input. */
  void settle(long now) {
    if (unconfirmed.isEmpty() && byAnyone.count == 0) {
      context.self().refused(false);
      return;
    }
    unconfirmed.values().removeIf(seed -> expired(now, seed.omissions));
    if (expired(now, byAnyone)) {
      byAnyone = new Omissions();
      omittedBy.clear();
    }
    context
        .self()
        .refused(
            byAnyone.lasting()
                || unconfirmed.values().stream()
                    .anyMatch(
                        seed ->
                            seed.omissions.lasting()
                                || (awaited(seed) && seed.omissions.count > 0)));
  }

  /** Without this, a peer would never declare a refusing member failed after it has gone. */
  private boolean expired(long now, Omissions omissions) {
    long pause = Math.max(MAX_PAUSE_MILLIS, context.config().repair().rejoinMaxMillis());
    return omissions.count > 0 && now - omissions.last > EXPIRY_PAUSES * pause;
  }

  /** Whether readiness waits for this seed. */
  private boolean awaited(Seed seed) {
    if (!seed.initial) {
      return false;
    }
    boolean repeated = seed.omissions.count >= ENOUGH;
    // A vertx-gossip seed accepts a new address as soon as it has probed the old one.
    return seed.foreign ? repeated || !listedByForeignSeed : repeated && !seed.elsewhere;
  }

  /** The seeds of the initial join that must list this peer before it is ready. */
  public List<String> awaited() {
    return unconfirmed.values().stream().filter(this::awaited).map(seed -> seed.name).toList();
  }

  /** The members that persistently refuse this peer, if any. Seeds come first. */
  public Optional<NotListed> notListed() {
    if (context.self().leaving()) {
      return Optional.empty();
    }
    Set<String> names = new LinkedHashSet<>();
    long since = Long.MAX_VALUE;
    for (Seed seed : unconfirmed.values()) {
      if (seed.omissions.lasting()) {
        names.add(seed.name);
        since = Math.min(since, seed.omissions.first);
      }
    }
    if (byAnyone.lasting()) {
      names.addAll(omittedBy);
      since = Math.min(since, byAnyone.first);
    }
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(new NotListed(since, List.copyOf(names)));
  }

  /** The clock was set forward: durations stay as they were. */
  void clockSet(long by) {
    joinedAt += joinedAt < 0 ? 0 : by;
    byAnyone.shift(by);
    unconfirmed.values().forEach(seed -> seed.omissions.shift(by));
  }

  /** This peer has started or rejoined: earlier responses no longer count. */
  void restart() {
    joinedAt = -1;
    listed = false;
    listedByForeignSeed = false;
    byAnyone = new Omissions();
    omittedBy.clear();
    unconfirmed.clear();
  }
}
