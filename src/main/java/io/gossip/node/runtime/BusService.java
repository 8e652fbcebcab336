package io.gossip.node.runtime;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.ServicesEndpoint;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JoinResult;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.StateJson;
import io.gossip.bus.StateList;
import io.gossip.bus.TagUpdate;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.ConsumersAnswer;
import io.gossip.bus.internal.DecommissionRequest;
import io.gossip.bus.internal.EventRequest;
import io.gossip.bus.internal.ForceLeaveRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.MessageRequest;
import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.bus.internal.Requests;
import io.gossip.bus.internal.RoutingRequest;
import io.gossip.bus.internal.RttRequest;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.bus.internal.StateGetRequest;
import io.gossip.bus.internal.StateListRequest;
import io.gossip.bus.internal.StateRequests;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.bus.internal.TalkRequests;
import io.gossip.bus.internal.WatchesAnswer;
import io.gossip.core.crdt.ValueType;
import io.gossip.member.HostAndPort;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.node.tracking.Joins;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles the operations of a node on the event bus: parses requests and encodes responses. */
final class BusService {
  private static final long STORE_WRITE_MILLIS = 10_000;
  private static final long STORE_STATS_MILLIS = 1_000;

  /** Longer state listings are encoded on a worker thread. */
  private static final int MAX_INLINE_ENTRIES = 50;

  final RecoveryRequests recovery;
  final ClusterRequests cluster;
  private final Context context;
  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;
  private final GossipNode node;
  private final LocalMember member;
  private final DirectRequests direct;
  private final Deliveries deliveries;

  private final List<MessageConsumer<?>> served = new ArrayList<>();
  private Runnable disconnect = () -> {};
  private volatile SharedDataAdmin admin =
      SharedDataAdmin.refusing(
          "this peer is not a clustered Vert.x node, and lacks the option sharedData. Send the"
              + " request to a member that has shared data");

  /** Connects a node that has not started yet. */
  BusService(Context context, Addresses addresses, GossipNode node, LocalMember member) {
    this.context = context;
    this.vertx = context.owner();
    this.bus = new LocalBus(vertx);
    this.addresses = addresses;
    this.node = node;
    this.member = member;
    this.recovery = new RecoveryRequests(context, addresses, node);
    this.cluster = new ClusterRequests(context, node);
    this.direct = new DirectRequests(bus, addresses, node, member);
    this.deliveries = new Deliveries(context, member.deliveryHolds());
    List.of(new BusListener(bus, addresses, node, deliveries), recovery, cluster)
        .forEach(node::listen);
  }

  /** Registers the handlers, which reply with NOT_STARTED until the node has started. */
  Future<Void> open() {
    deliveries.open();
    node.calls().serve(ServicesEndpoint.ENDPOINT, new ServicesEndpoint(member));
    for (Operation operation : Operation.values()) {
      Function<Object, Future<JsonObject>> handler = handler(operation);
      if (handler != null) {
        served.add(
            bus.serve(
                operation.address(addresses.prefix()),
                body -> handler.apply(body).recover(BusService::notStarted)));
      }
    }
    disconnect =
        LocalMember.servicesIn(vertx, addresses.prefix())
            .requestPort()
            .connect(context, direct::send);
    return Future.all(served.stream().map(MessageConsumer::completion).toList()).mapEmpty();
  }

  void sharedDataAdmin(SharedDataAdmin admin) {
    this.admin = admin;
  }

  Future<Void> close() {
    deliveries.close();
    disconnect.run();
    return Future.join(served.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  /** Returns {@code null} for the operations that the store handles. */
  private @Nullable Function<Object, Future<JsonObject>> handler(Operation operation) {
    return switch (operation) {
      case LIST -> withoutFields(this::members);
      case JOIN -> this::join;
      case LEAVE -> withoutFields(() -> stop(Reason.LEAVE, node::leaveGroup));
      case REJOIN -> withoutFields(() -> emptyReply(node.rejoin()));
      case AWAY -> this::away;
      case TAGS -> body -> tagsReply(node.setTags(Requests.tags(body)));
      case TAGS_UPDATE -> body -> tagsReply(node.updateTags(TagUpdate.of(body)));
      case EVERYWHERE -> this::everywhere;
      case FORCE_LEAVE -> this::forceLeave;
      case ROUTING -> this::routing;
      case KEYS -> this::keys;
      case STATS -> withoutFields(this::stats);
      case AGREEMENT -> withoutFields(node::agreement);
      case DRIFT -> withoutFields(node::drift);
      case RTT -> this::rtt;
      case WATCHES -> body -> node.watches(Requests.member(body)).map(WatchesAnswer::toJson);
      case WHY_OTHERS -> body -> node.whyOthers(Requests.member(body)).map(OthersAnswer::toJson);
      case EVENTS_SEND -> this::event;
      case QUERY -> this::query;
      case REQUEST -> direct::serve;
      case MESSAGES_SEND -> this::message;
      case STATE_SET -> this::setState;
      case STATE_SET_ALL -> this::setAllState;
      case STATE_DELETE -> this::deleteState;
      case STATE_GET -> this::getState;
      case STATE_LIST -> this::listState;
      case CONSUMERS -> this::consumers;
      case CLUSTER -> cluster::serve;
      case RECOVER -> recovery::serve;
      case SNAPSHOT -> body -> admin.snapshot(SnapshotRequest.of(body));
      case DECOMMISSION ->
          body ->
              emptyReply(
                  DecommissionRequest.of(body)
                      .name()
                      .map(admin::decommission)
                      .orElseGet(admin::decommission));
      case STORAGE_STATS, HISTORY, HISTORY_NOTE, FILM, AUDIT, AUDIT_LIST, WHY -> null;
    };
  }

  private Future<JsonObject> members() {
    return node.members()
        .map(list -> MemberJson.encodeList(list.run(), list.seq(), list.members()));
  }

  private Future<JsonObject> join(Object body) {
    List<HostAndPort> hosts = Requests.join(body);
    return Joins.joinAll(hosts, Joins.BATCH_MILLIS, node::join).map(JoinResult::toJson);
  }

  private Future<JsonObject> tagsReply(Future<Map<String, String>> tags) {
    return tags.map(set -> new JsonObject().put("tags", new JsonObject(Map.copyOf(set))))
        .compose(reply -> onceStored(node.tagsStored(), reply));
  }

  private Future<JsonObject> away(Object body) {
    long millis = Requests.away(body);
    return stop(Reason.MAINTENANCE, () -> node.away(millis));
  }

  private Future<JsonObject> stop(Reason reason, Supplier<Future<Void>> announce) {
    return emptyReply(member.stop(vertx, reason, new PeerSteps(announce)));
  }

  private Future<JsonObject> everywhere(Object body) {
    return node.everywhere(Requests.everywhere(body))
        .map(missing -> new JsonObject().put("missing", new JsonArray(missing)));
  }

  private Future<JsonObject> routing(Object body) {
    RoutingRequest request = RoutingRequest.of(body);
    return node.unresponsive(request.inUse(), request.avoided()).map(RoutingRequest::reply);
  }

  /** Includes the store's statistics and problems, if there is a store and it responds in time. */
  private Future<JsonObject> stats() {
    return node.countLost()
        .transform(counted -> storeStats())
        .transform((store, failure) -> store == null ? node.stats() : stats(store));
  }

  private Future<JsonObject> stats(JsonObject store) {
    return node.get(running -> running.stats(problems(store)).put("storage", store));
  }

  /** May be called on any thread. */
  Future<PeerStatus> status() {
    return node.call(
        started -> storeProblems().compose(store -> node.get(running -> running.status(store))));
  }

  /** A store that the application implements is known only to the event bus. */
  private Future<List<Problem>> storeProblems() {
    return member
        .storeProblems(vertx)
        .map(Future::succeededFuture)
        .orElseGet(() -> storeStats().otherwise(new JsonObject()))
        .map(BusService::problems);
  }

  private Future<JsonObject> storeStats() {
    return bus.request(addresses.storageStats(), new JsonObject(), STORE_STATS_MILLIS);
  }

  private static List<Problem> problems(JsonObject store) {
    return Stream.of("problem", "setAside")
        .filter(store::containsKey)
        .map(field -> PeerProblems.of(PeerProblems.STORAGE, "store: " + store.getString(field)))
        .toList();
  }

  private Future<JsonObject> consumers(Object body) {
    Optional<String> address = StateRequests.consumers(body);
    return node.members()
        .compose(
            list ->
                node.state()
                    .list()
                    .map(all -> ConsumersAnswer.of(address, list.members(), all.entries())));
  }

  private Future<JsonObject> event(Object body) {
    EventRequest request = TalkRequests.event(body);
    return node.commands()
        .event(request.name(), request.payload(), request.coalesce())
        .compose(sent -> deliveries.published().map(sent.toJson()));
  }

  private Future<JsonObject> query(Object body) {
    QueryRequest request = TalkRequests.query(body);
    return node.commands()
        .ask(
            request,
            response -> sendIfRequested(request.replyAddress(), response.toJson()),
            from -> sendIfRequested(request.ackAddress(), QueryAnswers.ackJson(from)))
        .map(QueryAnswers::toJson);
  }

  private void sendIfRequested(String address, JsonObject body) {
    if (!address.isEmpty()) {
      bus.send(address, body);
    }
  }

  private Future<JsonObject> keys(Object body) {
    return new KeyRequests(node).serve(TalkRequests.keys(body));
  }

  private Future<JsonObject> forceLeave(Object body) {
    ForceLeaveRequest request = TalkRequests.forceLeave(body);
    return emptyReply(node.commands().forceLeave(request.name(), request.prune()));
  }

  private Future<JsonObject> message(Object body) {
    MessageRequest request = TalkRequests.message(body);
    Future<Void> sent =
        request.channel().isEmpty()
            ? node.commands().message(request.payload(), request.to())
            : node.commands().messageToChannel(request.payload(), request.channel());
    return emptyReply(sent);
  }

  private Future<JsonObject> rtt(Object body) {
    RttRequest request = TalkRequests.rtt(body);
    return node.commands()
        .rttMillis(request.a(), request.b())
        .map(millis -> new JsonObject().put("rttMillis", millis));
  }

  private Future<JsonObject> setState(Object body) {
    StateSetRequest request = StateRequests.set(body);
    return node.state()
        .set(request)
        .map(StateJson::encode)
        .compose(entry -> onceStored(persist(entry), entry));
  }

  private Future<JsonObject> setAllState(Object body) {
    return node.state()
        .setEntries(StateRequests.setAll(body))
        .map(entries -> entries.stream().map(StateJson::encode).map(this::persist).toList())
        .compose(writes -> onceStored(Future.join(writes), new JsonObject()));
  }

  /** Stores a change. That of a register or set also has to reach another member. */
  private Future<?> persist(JsonObject entry) {
    String key = entry.getString("key");
    Future<?> stored = bus.request(addresses.storageState(), entry, STORE_WRITE_MILLIS);
    return ValueType.of(key).isEmpty()
        ? stored
        : node.state().handOver(key).compose(handedOver -> stored);
  }

  /**
   * Delays the reply until the change is stored, so that it survives a crash. A failing store marks
   * the reply instead of failing it, because the other members already have the change.
   */
  private static Future<JsonObject> onceStored(Future<?> write, JsonObject reply) {
    return write
        .map(reply)
        .otherwise(failure -> Store.absent(failure) ? reply : reply.put("stored", false));
  }

  private Future<JsonObject> deleteState(Object body) {
    String key = StateRequests.delete(body);
    // Submit the calls together, so that no later request runs between them.
    Future<Optional<StateEntry>> before = node.state().get("", key);
    Future<Boolean> deleted = node.state().delete(key);
    // The key of a register or set remains, and records the deletion.
    Future<Optional<StateEntry>> after = node.state().get("", key);
    return Future.all(before, deleted, after)
        .compose(
            all -> {
              if (!deleted.result()) {
                throw FailureCode.NOT_FOUND.failure("this peer has no key " + key);
              }
              return after
                  .result()
                  .or(() -> before.result().map(StateEntry::deleted))
                  .map(entry -> onceStored(persist(StateJson.encode(entry)), new JsonObject()))
                  // A leave has already deleted this transient key from the store.
                  .orElseGet(() -> Future.succeededFuture(new JsonObject()));
            });
  }

  private Future<JsonObject> getState(Object body) {
    StateGetRequest request = StateRequests.get(body);
    return node.state()
        .get(request.peer(), request.key())
        .map(
            found ->
                found
                    .map(StateJson::encode)
                    .orElseThrow(
                        () ->
                            FailureCode.NOT_FOUND.failure(
                                (request.peer().isEmpty() ? "this peer" : request.peer())
                                    + " has no visible key "
                                    + request.key())));
  }

  private Future<JsonObject> listState(Object body) {
    StateListRequest request = StateRequests.listing(body);
    boolean live = StateRequests.live(body);
    String prefix = StateRequests.prefix(body);
    return node.state()
        .snapshot(prefix.isEmpty() ? request.key() : prefix)
        .compose(
            all -> {
              StateList asked = request.select(withoutClusterKeys(all.state()));
              StateSnapshot part = new StateSnapshot(asked, all.liveRuns());
              return encodeState(asked.entries().size(), live ? part::live : part::state);
            });
  }

  private Future<JsonObject> encodeState(int entries, Supplier<StateList> list) {
    if (entries <= MAX_INLINE_ENTRIES) {
      return Future.succeededFuture(list.get().toJson());
    }
    Promise<JsonObject> reply = Promise.promise();
    bus.answerOnWorker(() -> list.get().toJson(), reply);
    return reply.future();
  }

  /** Omits the cluster manager's keys, which are never exposed on the event bus. */
  private static StateList withoutClusterKeys(StateList all) {
    return new StateList(
        all.peers(),
        all.entries().stream().filter(entry -> !StateEntry.ofCluster(entry.key())).toList());
  }

  /** A handler for a request that must not have any fields. */
  private static Function<Object, Future<JsonObject>> withoutFields(
      Supplier<Future<JsonObject>> action) {
    return body -> {
      Requests.empty(body);
      return action.get();
    };
  }

  private static Future<JsonObject> emptyReply(Future<Void> action) {
    return action.map(done -> new JsonObject());
  }

  /** Reports a peer that is not running, or has left the cluster, as NOT_STARTED. */
  private static Future<JsonObject> notStarted(Throwable problem) {
    return Future.failedFuture(
        problem instanceof IllegalStateException
            ? FailureCode.NOT_STARTED.failure(String.valueOf(problem.getMessage()))
            : problem);
  }
}
