package io.gossip.node.runtime;

import io.gossip.bus.OthersAnswer;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.bus.internal.SuspendedKeys;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.bus.internal.WatchesAnswer;
import io.gossip.core.message.TagCodec;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PeerCodecs;
import io.gossip.core.peer.PeerConfig;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.protocol.Ties;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.UnknownMember;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.stats.PeerStats;
import io.gossip.node.tracking.AvoidedMembers;
import io.gossip.node.tracking.Drift;
import io.gossip.node.tracking.Joins;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A started peer and what can be asked of it. Used on the node's context only. */
final class RunningPeer {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** A join waits for the group's state for so long. */
  private static final long STATE_MILLIS = 1_000;

  private static final String STOPPING = "this peer is stopping, because Vert.x is closing";

  private final String run;
  private final NodeParts parts;
  private final Peer peer;
  private final NodeEffects effects;
  private final EvidenceQueries witnesses;
  private final String name;
  private final AvoidedMembers avoided;
  private final Monitoring monitoring;
  private final SuspendedKeys suspended = new SuspendedKeys();
  private boolean rejoined;
  private boolean reportedUnsent;

  RunningPeer(
      PeerConfig config,
      String run,
      RandomGenerator random,
      TagCodec tags,
      NodeParts parts,
      Consumer<Peer> prepared,
      Consumer<MemberAddress> nameLost,
      Consumer<IncomingQuery> askedWhy,
      Monitoring monitoring) {
    this.monitoring = monitoring;
    this.run = run;
    this.parts = parts;
    this.name = config.name();
    this.avoided = new AvoidedMembers(parts.counters());
    this.effects = new NodeEffects(parts, nameLost, askedWhy, monitoring);
    this.peer =
        new Peer(
            config,
            run,
            random,
            new PeerCodecs(new MessageCodec(), tags, new SerfCodec()),
            parts.keys());
    prepared.accept(peer);
    if (parts.carried().anything()) {
      peer.carry(parts.carried()::local);
    }
    witnesses = new EvidenceQueries(peer, effects, parts);
    parts.inputs().attach(peer, effects);
    peer.start(now(), effects);
    parts.advertised().watch(parts.inputs()::moved);
    parts.inbound().serveWaiting();
    parts.report().watchSilence(() -> peer.silentMillis(now()));
  }

  MemberList members() {
    return new MemberList(
        run, peer.seq(), peer.members(now()).stream().map(parts.hostTimes()::of).toList());
  }

  Peer peer() {
    return peer;
  }

  PeerEffects effects() {
    return effects;
  }

  NodeParts parts() {
    return parts;
  }

  String name() {
    return name;
  }

  /** Begins to tell the group of its view; the answer ends it. */
  OwnView tellView(Vertx vertx, long intervalMillis, RandomGenerator random) {
    OwnView view = new OwnView(vertx, intervalMillis, random, peer, effects, parts);
    effects.follow(view::changed);
    return view;
  }

  /** Tells the group in a while how this peer is set; the answer ends that. */
  OwnSettings tellSettings(Vertx vertx, Supplier<Future<Bytes>> value, RandomGenerator random) {
    return new OwnSettings(vertx, value, random.nextInt(5), peer, effects, parts);
  }

  /** Which members are set otherwise, going by what all tell. */
  JsonObject drift(Bytes own) {
    Map<String, Bytes> others = new HashMap<>();
    for (Member member : peer.presentMembers(now())) {
      if (!member.self()) {
        StateEntry settings = peer.state().get(now(), member.name(), OwnSettings.KEY);
        others.put(member.name(), settings == null ? null : settings.value());
      }
    }
    return Drift.of(name, own, others);
  }

  /** Who watches a member and whom it watches. */
  WatchesAnswer watches(String member) {
    Ties ties =
        peer.watches().of(member).orElseThrow(() -> new UnknownMember(member, "is not a member"));
    return new WatchesAnswer(
        member, ties.watchers(), ties.watches(), ties.watchedBy(), ties.open());
  }

  /** What some other members know of one. */
  Future<OthersAnswer> whyOthers(String member) {
    needPresent();
    requireMember(member);
    return witnesses.ask(member);
  }

  /** Answers a member that asks what we know of another. */
  void testify(IncomingQuery query, NodeCommands commands) {
    witnesses
        .tell(query)
        .ifPresentOrElse(
            told -> commands.respond(this, query.token(), told),
            () -> peer.serf().decline(query.token()));
  }

  /** Waits for the members to confirm a state version, and returns those that did not. */
  Future<List<String>> confirmed(StateVersion version, long millis) {
    return parts.confirmations().await(peer.state().confirm(now(), version, millis, effects));
  }

  /**
   * Completes when this peer has all the state of another member.
   *
   * @param patient whether to also wait while no seed has responded
   */
  Future<Void> caughtUp(boolean patient) {
    if (patient && rejoined && !parts.leave().begun()) {
      // A rejoin contacts no seed that is already a member, so the wait would last some seconds.
      rejoined = false;
      joinAll(
          peer.members(now()).stream()
              .filter(member -> !member.self() && member.state() == MemberState.ALIVE)
              .map(Member::address)
              .limit(1)
              .toList());
    }
    return parts.confirmations().await(peer.state().catchUp(now(), patient, effects)).mapEmpty();
  }

  /** Whether anybody else is present. */
  boolean accompanied() {
    MemberCounts counts = peer.counts();
    int present = counts.alive() + counts.suspect() + counts.leaving();
    return present > (parts.leave().begun() ? 0 : 1);
  }

  /** Joins all addresses of a host; the result says why none worked, or is empty. */
  Future<String> join(HostAndPort host) {
    needPresent();
    return parts
        .seeds()
        .resolve(host.toString())
        .transform(
            found ->
                found.succeeded()
                    ? joinAll(found.result()).compose(this::withState)
                    : Future.succeededFuture("cannot resolve " + host.host()));
  }

  /** Whoever has joined holds the state of the group, unless that takes long. */
  private Future<String> withState(String problem) {
    if (!problem.isEmpty() || !parts.inputs().attached()) {
      return Future.succeededFuture(problem);
    }
    return caughtUp(false)
        .timeout(STATE_MILLIS, TimeUnit.MILLISECONDS)
        .transform(done -> Future.succeededFuture(problem));
  }

  private Future<String> joinAll(List<MemberAddress> addresses) {
    if (!parts.inputs().attached()) {
      return Future.succeededFuture("the peer has stopped");
    }
    List<Future<String>> attempts =
        addresses.stream()
            .map(
                to ->
                    parts.advertised().mayConnect(to)
                        ? parts.joins().start(() -> peer.join(now(), to, effects))
                        : Future.succeededFuture(parts.advertised().reason()))
            .toList();
    return Joins.firstSuccess(attempts);
  }

  /** Replaces the own tags; what the peer throws says why it refused. */
  Map<String, String> setTags(Map<String, String> tags) {
    needPresent();
    peer.setTags(now(), tags, effects);
    return tags;
  }

  /** Waits for the others to have tags and state; who has not both is missing. */
  Future<List<String>> everywhere(long millis) {
    needPresent();
    Future<List<String>> tags =
        parts.confirmations().await(peer.confirmTags(now(), millis, effects));
    return Future.all(tags, confirmed(peer.state().version(), millis))
        .map(
            both ->
                both.<List<String>>list().stream()
                    .flatMap(List::stream)
                    .distinct()
                    .sorted()
                    .toList());
  }

  void away(long millis) {
    needPresent();
    peer.away(now(), millis, effects);
  }

  Future<Void> leave() {
    return parts
        .leave()
        .begin(
            () -> {
              LOG.info("{} is leaving the cluster", Printable.of(name()));
              suspended.suspend(name, peer.state().list(now()));
              deleteTransientKeys();
              peer.leave(now(), effects);
            });
  }

  void flush() {
    peer.flush(now(), effects);
  }

  /** Logs, once, the broadcasts that end with this run. */
  void reportUnsent() {
    if (!reportedUnsent && peer.unsent() > 0) {
      LOG.warn(
          "This peer stops with {} unsent user events and broadcast messages. A graceful stop sends them for up to leaveTimeoutMillis, if the peer has joined its cluster",
          peer.unsent());
    }
    reportedUnsent = true;
  }

  void deleteTransientKeys() {
    for (String key : TransientKeys.of(name(), peer.state().list(now()))) {
      peer.state().delete(now(), key, effects);
    }
  }

  void rejoin() {
    if (parts.leave().begun()) {
      parts.leave().reset();
      peer.rejoin(now(), effects);
      rejoined = true;
      suspended.resume(now(), this::restore);
    }
  }

  private void restore(String key, Bytes value, long ttlMillis, String channel) {
    try {
      peer.state().set(now(), key, value, ttlMillis, channel, effects);
    } catch (LimitExceeded e) {
      LOG.warn("Cannot restore the transient key {}: {}", Printable.of(key), e.getMessage());
    }
  }

  StateEntry set(StateSetRequest request) {
    Bytes value =
        request.isTransient() ? TransientKeys.mark(request.value(), run) : request.value();
    return peer.state()
        .set(now(), request.key(), value, request.ttlMillis(), request.channel(), effects);
  }

  /** A peer that has left can delete only the keys that a rejoin would restore. */
  boolean delete(String key) {
    if (suspended.delete(key)) {
      return true;
    }
    needPresent();
    return peer.state().delete(now(), key, effects);
  }

  boolean isLive(StateEntry entry) {
    return peer.liveRun(entry.peer()).filter(run -> StateSnapshot.isLive(entry, run)).isPresent();
  }

  List<String> route(Set<String> inUse, Set<String> avoiding) {
    avoided.report(now(), avoiding.stream().filter(peer::knows).toList());
    return peer.inUse(now(), inUse, effects);
  }

  JsonObject stats(List<Problem> ofStore) {
    JsonObject stats = PeerStats.addGauges(withoutMeasurements(), peer);
    stats
        .getJsonObject("gauges")
        .put("routing.avoided", stats.getJsonArray("avoided", new JsonArray()).size())
        .put("packets.tcp-members", stats.getJsonArray("overTcp", new JsonArray()).size())
        .put("packets.links", parts.fallback().links())
        .put("packets.out.largest", parts.packets().largest())
        .put("queries.asked", parts.asked().size())
        .put("wakeups", parts.wakeups().size())
        .put("streams.in", parts.inbound().open())
        .put("streams.out", parts.outbound().open());
    stats
        .put("mirror", parts.mirror().toJson(parts.advertised().current()))
        .put("counters", parts.counters().toJson().put("user-events.missed", peer.missedEvents()))
        .put("histograms", parts.timings().toJson());
    return parts.report().stats(stats, ofStore);
  }

  PeerStatus status(List<Problem> ofStore) {
    JsonObject stats = parts.report().stats(withoutMeasurements(), ofStore);
    return new PeerStatus(stats, peer.seq(), effects.settingsChanges());
  }

  private JsonObject withoutMeasurements() {
    List<String> avoiding = avoided.names(now());
    List<String> overTcp = parts.fallback().overTcp();
    String unavailable = monitoring.stopping() ? STOPPING : unreachable();
    JsonObject stats = PeerStats.of(peer, now(), unavailable, monitoring);
    if (!parts.label().isEmpty()) {
      stats.put("label", parts.label());
    }
    if (!avoiding.isEmpty()) {
      stats.put("avoided", new JsonArray(avoiding));
    }
    if (!overTcp.isEmpty()) {
      stats.put("overTcp", new JsonArray(overTcp)).put("tcpOnly", parts.fallback().tcpOnly());
    }
    return stats.put("foreign", parts.foreign().toJson());
  }

  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>(peer.currentProblems(now()));
    problems.replaceAll(parts.hostTimes()::of);
    if (!unreachable().isEmpty()) {
      problems.add(0, PeerProblems.of(Condition.ADDRESS, unreachable()));
    } else if (!peer.leaving()) {
      parts.reach().problem(accompanied()).ifPresent(problem -> problems.add(0, problem));
    }
    parts.mirror().problem(parts.advertised().current()).ifPresent(problems::add);
    parts.keys().notice().ifPresent(problems::add);
    if (monitoring.stopping()) {
      problems.add(PeerProblems.of(PeerProblems.STOPPING, STOPPING));
    }
    return problems;
  }

  private String unreachable() {
    return peer.leaving() ? "" : parts.advertised().problem();
  }

  boolean extended(String member) {
    return peer.ours(member);
  }

  MemberAddress liveAddress(String member) {
    return peer.liveAddress(now(), member);
  }

  Optional<String> recoveryTarget() {
    return parts.report().quorum().recoveryTarget();
  }

  void requireMember(String member) {
    if (!peer.knows(member)) {
      throw new UnknownMember(member, "is not a member");
    }
  }

  void needPresent() {
    if (parts.leave().begun()) {
      throw new IllegalStateException("this peer has left the cluster; rejoin first");
    }
  }

  long now() {
    return parts.clock().now();
  }
}
