package io.gossip.integration.resolver;

import io.gossip.client.internal.GroupFollower;
import io.gossip.client.internal.ServicePorts;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.AvoidedShare;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who serves what. Written from one context; the choice may be read from any thread. Knows no bus.
 */
final class Catalogue implements GroupFollower {
  private final ResolverOptions options;
  private final Preference preference;
  private final Map<String, Member> members = new LinkedHashMap<>();
  private final ServicePorts ports;
  private volatile Map<String, Choice> chosen = Map.of();
  private List<String> unresponsive = List.of();

  private record Choice(List<Server> servers, List<String> inUse, List<String> avoided) {
    static final Choice NONE = new Choice(List.of(), List.of(), List.of());
  }

  Catalogue(ResolverOptions options) {
    this.options = options;
    this.ports = new ServicePorts(options.getPrefix());
    this.preference = Preference.ofText(options.getPrefer());
  }

  /** The servers to choose from; the same list as long as nothing has changed for them. */
  List<Server> servers(String service) {
    return chosen.getOrDefault(service, Choice.NONE).servers();
  }

  /** The members whose silence changes the choice of servers; none if there is no alternative. */
  List<String> inUse(String service) {
    return chosen.getOrDefault(service, Choice.NONE).inUse();
  }

  /** The members that are left out because they do not respond. */
  List<String> avoided(String service) {
    return chosen.getOrDefault(service, Choice.NONE).avoided();
  }

  /** Replaces the members that do not respond to pings, longest silence first. */
  void unresponsive(List<String> names) {
    if (!names.equals(unresponsive)) {
      unresponsive = names;
      choose();
    }
  }

  @Override
  public void members(Collection<Member> all) {
    members.clear();
    all.forEach(member -> members.put(member.name(), member));
    choose();
  }

  @Override
  public void member(Member member) {
    Member before = members.put(member.name(), member);
    boolean serves = !ports.of(member).isEmpty() || before != null && !ports.of(before).isEmpty();
    if (member.self() || serves) {
      choose();
    }
  }

  @Override
  public void forget(String name) {
    if (members.remove(name) != null) {
      choose();
    }
  }

  @Override
  public void state(List<StateEntry> entries) {
    ports.state(entries);
    choose();
  }

  @Override
  public void state(StateEntry entry) {
    if (ports.state(entry)) {
      choose();
    }
  }

  private void choose() {
    Map<String, List<Candidate>> candidates = new HashMap<>();
    String zone = "";
    for (Member member : members.values()) {
      if (member.self()) {
        zone = zone(member);
      }
      if (serves(member)) {
        ports
            .of(member)
            .forEach(
                (service, port) ->
                    candidates
                        .computeIfAbsent(service, any -> new ArrayList<>())
                        .add(candidate(member, port)));
      }
    }
    Map<String, Choice> next = new HashMap<>();
    for (Map.Entry<String, List<Candidate>> each : candidates.entrySet()) {
      next.put(each.getKey(), choose(each.getValue(), zone, servers(each.getKey())));
    }
    chosen = Map.copyOf(next);
  }

  private Choice choose(List<Candidate> candidates, String zone, List<Server> before) {
    Set<String> names = candidates.stream().map(Candidate::member).collect(Collectors.toSet());
    // Suspects are left out in any case, so they use up the limit first.
    List<String> silent =
        Stream.concat(
                candidates.stream().filter(Candidate::suspected).map(Candidate::member),
                unresponsive.stream().filter(names::contains))
            .distinct()
            .toList();
    List<String> skipped = AvoidedShare.select(names, silent, options.getMaxAvoidedPercent());
    List<Server> servers =
        preference.choose(
            candidates.stream().filter(each -> !skipped.contains(each.member())).toList(),
            zone,
            options.getRttSlackMillis());
    List<String> offered = servers.stream().map(Server::member).toList();
    return new Choice(
        servers.equals(before) ? before : servers,
        names.size() < 2
            ? List.of()
            : Stream.concat(offered.stream(), silent.stream()).distinct().toList(),
        silent.stream().filter(name -> !offered.contains(name)).toList());
  }

  /** Whoever has said that it goes is spared at once; a suspect has not been convicted. */
  private static boolean serves(Member member) {
    boolean here = member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT;
    return here && member.details().awayUntil().isEmpty() && member.address().dialable();
  }

  private Candidate candidate(Member member, int port) {
    return new Candidate(
        new Server(member.name(), member.address().host(), port, zone(member)),
        member.state() == MemberState.SUSPECT,
        member.self() ? OptionalDouble.of(0) : member.details().rttMillis());
  }

  private String zone(Member member) {
    return member.tags().getOrDefault(options.getZoneTag(), "");
  }
}
