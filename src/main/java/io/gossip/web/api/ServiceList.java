package io.gossip.web.api;

import io.gossip.bus.StateList;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Problem;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.Marker.Phase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The keyed services, singletons and jobs of the cluster ({@code schema/services.json}), derived
 * from the state keys and the problems that their members publish. Any peer can therefore list
 * them.
 */
@NullMarked
final class ServiceList {
  /** The maximum length of each list in the result. */
  static final int MAX_LISTED = 100;

  private record Candidate(StateEntry entry, Marker marker) {}

  private final String self;
  private final Set<String> known;

  /** The live members that have shared state, which Serf and memberlist members do not. */
  private final Set<String> peers;

  private final Map<String, List<KeyedAnnouncement>> keyed = new TreeMap<>();
  private final Map<String, List<Candidate>> singletons = new TreeMap<>();
  private final List<Problem> problems;

  /**
   * Combines the replies of {@code gossip.members.list}, {@code gossip.state.list} and {@code
   * gossip.stats}.
   */
  ServiceList(JsonObject members, JsonObject state, JsonObject stats) {
    List<Member> all = MemberJson.decode(members.getJsonArray("members"));
    known = all.stream().map(Member::name).collect(Collectors.toSet());
    self = all.stream().filter(Member::self).map(Member::name).findFirst().orElse("");
    Set<String> present =
        all.stream()
            .filter(member -> member.state().present())
            .map(Member::name)
            .collect(Collectors.toSet());
    StateList states = StateList.ofJson(state);
    peers = new TreeSet<>(states.peers().keySet());
    peers.add(self);
    peers.retainAll(present);
    for (StateEntry entry : states.entries()) {
      if (present.contains(entry.peer()) && !entry.stale()) {
        KeyedAnnouncement.of(entry).ifPresent(server -> add(keyed, server.service(), server));
        SingletonMarker.of(entry)
            .ifPresent(
                marker ->
                    add(
                        singletons,
                        entry.key().substring(Marker.PREFIX.length()),
                        new Candidate(entry, marker)));
      }
    }
    problems = ProblemJson.in(stats);
  }

  boolean knows(String member) {
    return known.contains(member);
  }

  boolean hasKeyed() {
    return !keyed.isEmpty() || !bySubject(problems, "keyed").isEmpty();
  }

  List<KeyedAnnouncement> servers(String service) {
    return keyed.getOrDefault(service, List.of());
  }

  /**
   * The members that may have figures, the most important first: those with an instance of a
   * singleton, servers, candidates and, if wanted, all other peers.
   */
  List<String> peers(boolean withOthers) {
    Set<String> names = new LinkedHashSet<>();
    for (List<Candidate> candidates : singletons.values()) {
      inPhase(candidates, Phase.RUNNING, Phase.FAILED)
          .forEach(each -> names.add(each.entry.peer()));
    }
    keyed.values().forEach(servers -> servers.forEach(each -> names.add(each.member())));
    singletons.values().forEach(all -> all.forEach(each -> names.add(each.entry.peer())));
    if (withOthers) {
      names.addAll(peers);
    }
    return List.copyOf(names);
  }

  /** The services and singletons of one member. */
  JsonObject ofMember(String member) {
    List<JsonObject> served = new ArrayList<>();
    keyed.forEach(
        (name, servers) ->
            servers.stream()
                .filter(server -> server.member().equals(member))
                .forEach(server -> served.add(server(server, owners(servers)).put("name", name))));
    List<JsonObject> offered = new ArrayList<>();
    singletons.forEach(
        (name, candidates) ->
            candidates.stream()
                .filter(each -> each.entry.peer().equals(member))
                .forEach(
                    each ->
                        offered.add(
                            JsonObject.of("name", name, "state", each.marker.phase().text()))));
    return new JsonObject()
        .put("member", member)
        .put("keyed", limited(served, each -> each))
        .put("singletons", limited(offered, each -> each));
  }

  JsonObject toJson() {
    return toJson(Set.of());
  }

  /** Also lists the given keyed services, which need no server. */
  JsonObject toJson(Set<String> called) {
    Map<String, List<KeyedAnnouncement>> services = new TreeMap<>(keyed);
    called.forEach(name -> services.putIfAbsent(name, List.of()));
    Map<String, List<Candidate>> verticles = new TreeMap<>(singletons);
    Map<String, List<Candidate>> jobs = JobList.takeFrom(verticles);
    Map<String, List<Problem>> ofVerticles = bySubject(problems, "singleton");
    Map<String, List<Problem>> ofJobs = bySubject(problems, "job-");
    JobList.takeFrom(ofVerticles)
        .forEach((job, ofElection) -> ofElection.forEach(each -> add(ofJobs, job, each)));
    JsonObject json =
        new JsonObject()
            .put("keyed", list(services, bySubject(problems, "keyed"), ServiceList::service))
            .put("singletons", list(verticles, ofVerticles, ServiceList::singleton))
            .put("drain", drain(self, keyed));
    return jobs.isEmpty() && ofJobs.isEmpty()
        ? json
        : json.put("jobs", list(jobs, ofJobs, ServiceList::job));
  }

  /** The code tells a keyed service from a singleton or a request with the same name. */
  private static Map<String, List<Problem>> bySubject(List<Problem> problems, String codePrefix) {
    return problems.stream()
        .filter(problem -> problem.code().startsWith(codePrefix) && !problem.subject().isEmpty())
        .collect(
            Collectors.groupingBy(
                Problem::subject, TreeMap::new, Collectors.toCollection(ArrayList::new)));
  }

  /**
   * Lists the services with problems first, even those without members, so that the limit cuts off
   * healthy ones first.
   */
  private static <T> JsonObject list(
      Map<String, List<T>> members,
      Map<String, List<Problem>> problems,
      BiFunction<String, List<T>, JsonObject> encoder) {
    Set<String> names = new LinkedHashSet<>(problems.keySet());
    names.addAll(members.keySet());
    return limited(
        names,
        name ->
            ProblemJson.addTo(
                encoder.apply(name, members.getOrDefault(name, List.of())),
                problems.getOrDefault(name, List.of())));
  }

  /** Computed here because a client sees only the first services and servers. */
  private static JsonObject drain(String self, Map<String, List<KeyedAnnouncement>> keyed) {
    List<String> moving = new ArrayList<>();
    List<String> unserved = new ArrayList<>();
    keyed.forEach(
        (service, servers) -> {
          List<String> staying =
              servers.stream()
                  .filter(server -> !server.state().equals("draining"))
                  .map(KeyedAnnouncement::member)
                  .toList();
          if (staying.contains(self)) {
            (staying.size() > 1 ? moving : unserved).add(service);
          }
        });
    return new JsonObject()
        .put("moving", limited(moving, name -> name))
        .put("unserved", limited(unserved, name -> name));
  }

  private static <T> void add(Map<String, List<T>> groups, String name, T item) {
    groups.computeIfAbsent(name, any -> new ArrayList<>()).add(item);
  }

  private static JsonObject service(String name, List<KeyedAnnouncement> servers) {
    long owners = owners(servers);
    return new JsonObject()
        .put("name", name)
        .put(
            "exclusive",
            !servers.isEmpty() && servers.stream().allMatch(KeyedAnnouncement::exclusive))
        .put("activeKeys", servers.stream().mapToLong(KeyedAnnouncement::activeKeys).sum())
        .put("members", limited(servers, server -> server(server, owners)));
  }

  private static JsonObject server(KeyedAnnouncement server, long owners) {
    return new JsonObject()
        .put("name", server.member())
        .put("state", server.state())
        .put("share", ownsKeys(server) ? 1.0 / owners : 0.0)
        .put("activeKeys", server.activeKeys());
  }

  private static long owners(List<KeyedAnnouncement> servers) {
    return servers.stream().filter(ServiceList::ownsKeys).count();
  }

  static boolean ownsKeys(KeyedAnnouncement server) {
    return server.state().equals("serving");
  }

  private static JsonObject singleton(String name, List<Candidate> candidates) {
    return new JsonObject()
        .put("name", name)
        .put("candidates", candidates.size())
        .put(
            "instances",
            limited(
                inPhase(candidates, Phase.STARTING, Phase.RUNNING, Phase.STOPPING),
                each ->
                    new JsonObject()
                        .put("member", each.entry.peer())
                        .put("state", each.marker.phase().text())
                        .put("exclusive", each.marker.exclusive())))
        .put("failed", limited(inPhase(candidates, Phase.FAILED), each -> each.entry.peer()));
  }

  private static JsonObject job(String name, List<Candidate> candidates) {
    JsonObject json = JsonObject.of("name", name, "candidates", candidates.size());
    // A stopping member still finishes its run.
    Stream.of(Phase.RUNNING, Phase.STOPPING)
        .flatMap(phase -> inPhase(candidates, phase).stream())
        .findFirst()
        .ifPresent(each -> json.put("member", each.entry.peer()));
    return json;
  }

  private static List<Candidate> inPhase(List<Candidate> candidates, Phase... phases) {
    Set<Phase> wanted = Set.of(phases);
    return candidates.stream().filter(each -> wanted.contains(each.marker.phase())).toList();
  }

  static List<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast).toList();
  }

  static <T> JsonObject limited(Collection<T> all, Function<T, Object> encoder) {
    return new JsonObject()
        .put("total", all.size())
        .put("items", new JsonArray(all.stream().limit(MAX_LISTED).map(encoder).toList()));
  }
}
