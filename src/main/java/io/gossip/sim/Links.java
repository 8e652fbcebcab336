package io.gossip.sim;

import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which conditions hold from one address to another. Rules for single links beat rules for zones,
 * and of each the last one wins; every rule is for one direction.
 */
final class Links {
  private record Pair(MemberAddress from, MemberAddress to) {}

  private record ZoneRule(String from, String to, Conditions conditions) {
    boolean fits(String fromZone, String toZone) {
      return from.equals(fromZone) && to.equals(toZone);
    }
  }

  private final Map<MemberAddress, Integer> sides = new HashMap<>();

  /** Partitions that end one by one. */
  private final List<Set<MemberAddress>> cuts = new ArrayList<>();

  private final Map<MemberAddress, String> zones = new HashMap<>();
  private final Map<Pair, Conditions> single = new HashMap<>();
  private final Map<MemberAddress, Conditions> into = new HashMap<>();
  private final Map<MemberAddress, Conditions> outOf = new HashMap<>();
  private final List<ZoneRule> zoneRules = new ArrayList<>();
  private final Set<MemberAddress> removed = new HashSet<>();
  private final Set<Pair> withoutUdp = new HashSet<>();
  private final Firewalls firewalls = new Firewalls();
  private Conditions everywhere;
  private boolean sidecars;
  private boolean noRoute;

  Links(Conditions everywhere) {
    this.everywhere = everywhere;
  }

  void everywhere(Conditions conditions) {
    everywhere = conditions;
  }

  Conditions everywhere() {
    return everywhere;
  }

  void link(MemberAddress from, MemberAddress to, Conditions conditions) {
    single.put(new Pair(from, to), conditions);
  }

  /** Everything that comes into, or goes out of, one address; {@code null} ends it. */
  void edge(MemberAddress address, boolean incoming, Conditions conditions) {
    Map<MemberAddress, Conditions> edges = incoming ? into : outOf;
    if (conditions == null) {
      edges.remove(address);
    } else {
      edges.put(address, conditions);
    }
  }

  void zone(MemberAddress address, String zone) {
    zones.put(address, zone);
  }

  void between(String fromZone, String toZone, Conditions conditions) {
    zoneRules.removeIf(rule -> rule.fits(fromZone, toZone));
    zoneRules.add(new ZoneRule(fromZone, toZone, conditions));
  }

  /** Puts an address on one side of a partition; all start on side 0. */
  void side(MemberAddress address, int side) {
    sides.put(address, side);
  }

  /** Cuts these off from all others until {@link #join} is called with the same set. */
  void cut(Set<MemberAddress> apart) {
    cuts.add(apart);
  }

  void join(Set<MemberAddress> apart) {
    cuts.removeIf(cut -> cut == apart);
  }

  /** Takes an address off the network permanently. */
  void remove(MemberAddress address) {
    removed.add(address);
  }

  /** Drops all datagrams in one direction, and leaves TCP as it is. */
  void blockUdp(MemberAddress from, MemberAddress to) {
    withoutUdp.add(new Pair(from, to));
  }

  boolean blocksUdp(MemberAddress from, MemberAddress to) {
    return !withoutUdp.isEmpty() && withoutUdp.contains(new Pair(from, to));
  }

  /** From now on, a proxy accepts every connection, and closes it if no process listens. */
  void addSidecars() {
    sidecars = true;
  }

  boolean sidecars() {
    return sidecars;
  }

  /** From now on, a router answers "no route" to the connections that would get no response. */
  void answerNoRoute() {
    noRoute = true;
  }

  boolean noRoute(MemberAddress from, MemberAddress to) {
    return noRoute && of(from, to).tcp() == Conditions.Tcp.SILENT;
  }

  Firewalls firewalls() {
    return firewalls;
  }

  /** Ends partitions, firewalls and all that was said of single links and edges; zones stay. */
  void heal() {
    firewalls.clear();
    withoutUdp.clear();
    sides.clear();
    cuts.clear();
    single.clear();
    into.clear();
    outOf.clear();
  }

  Conditions of(MemberAddress from, MemberAddress to) {
    if (!removed.isEmpty() && (removed.contains(from) || removed.contains(to))) {
      return Conditions.CUT;
    }
    if (!sides.isEmpty() && !sides.getOrDefault(from, 0).equals(sides.getOrDefault(to, 0))) {
      return Conditions.CUT;
    }
    for (Set<MemberAddress> apart : cuts) {
      if (apart.contains(from) != apart.contains(to)) {
        return Conditions.CUT;
      }
    }
    Conditions found = single.isEmpty() ? null : single.get(new Pair(from, to));
    if (found == null) {
      found = byEdges(from, to);
    }
    return found != null ? found : byZone(from, to);
  }

  /** Whoever sends over a bad line to another that is bad too has the troubles of both. */
  private Conditions byEdges(MemberAddress from, MemberAddress to) {
    Conditions out = outOf.isEmpty() ? null : outOf.get(from);
    Conditions in = into.isEmpty() ? null : into.get(to);
    if (out == null || in == null) {
      return out == null ? in : out;
    }
    return out.then(in);
  }

  private Conditions byZone(MemberAddress from, MemberAddress to) {
    if (!zoneRules.isEmpty()) {
      String fromZone = zones.get(from);
      String toZone = zones.get(to);
      for (ZoneRule rule : zoneRules) {
        if (rule.fits(fromZone, toZone)) {
          return rule.conditions();
        }
      }
    }
    return everywhere;
  }
}
