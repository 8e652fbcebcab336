package io.gossip.node;

import io.gossip.bus.Addresses;
import io.gossip.bus.ConditionJson;
import io.gossip.bus.ConsumersAnswer;
import io.gossip.bus.DecommissionRequest;
import io.gossip.bus.EventHeard;
import io.gossip.bus.EventRequest;
import io.gossip.bus.FailureCode;
import io.gossip.bus.ForceLeaveRequest;
import io.gossip.bus.JoinResult;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.KeysRequest;
import io.gossip.bus.LocalBus;
import io.gossip.bus.MemberJson;
import io.gossip.bus.MessageRequest;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Requests;
import io.gossip.bus.RoutingRequest;
import io.gossip.bus.RttRequest;
import io.gossip.bus.SnapshotRequest;
import io.gossip.bus.StateGetRequest;
import io.gossip.bus.StateJson;
import io.gossip.bus.StateList;
import io.gossip.bus.StateListRequest;
import io.gossip.bus.StateRequests;
import io.gossip.bus.StateSetRequest;
import io.gossip.bus.TagUpdate;
import io.gossip.bus.TalkRequests;
import io.gossip.bus.WatchesAnswer;
import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.PeerLifecycle;
import io.gossip.bus.internal.ServiceStats;
import io.gossip.member.HostAndPort;
import io.gossip.member.PeerProblems;
import io.gossip.member.Problem;
import io.gossip.member.StateEntry;
import io.gossip.node.tracking.Joins;
import io.gossip.serf.KeyOperation;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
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
  /** The name of a local map from each address prefix to the run ID of the peer that uses it. */
  private static final String SERVED = "io.gossip.served";

  private static final long STORE_WRITE_MILLIS = 10_000;
  private static final long STORE_STATS_MILLIS = 1_000;

  /** Longer state listings are encoded on a worker thread. */
  private static final int MAX_INLINE_ENTRIES = 50;

  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;
  private final GossipNode node;
  private final RecoveryRequests recovery;
  private final ClusterRequests cluster;
  private final DirectRequests direct;
  private final ProblemReports reports;
  private final List<MessageConsumer<?>> served = new ArrayList<>();
  private volatile SharedDataAdmin admin =
      SharedDataAdmin.refusing(
          "this peer is not a clustered Vert.x node. Send the request to such a node");

  BusService(
      Vertx vertx,
      LocalBus bus,
      Addresses addresses,
      GossipNode node,
      RecoveryRequests recovery,
      ClusterRequests cluster,
      DirectRequests direct,
      ProblemReports reports) {
    this.vertx = vertx;
    this.bus = bus;
    this.addresses = addresses;
    this.node = node;
    this.recovery = recovery;
    this.cluster = cluster;
    this.direct = direct;
    this.reports = reports;
  }

  /**
   * Registers the handlers, which reply with NOT_STARTED until the node has started. Fails if
   * another peer uses the same prefix, because Vert.x would alternate requests between the two.
   */
  Future<Void> open() {
    LocalMap<String, String> map = vertx.sharedData().getLocalMap(SERVED);
    String run = node.run();
    DeploymentHook.of(
        vertx.getOrCreateContext(),
        () -> {
          map.removeIfPresent(addresses.prefix(), run);
          return Future.succeededFuture();
        });
    if (map.putIfAbsent(addresses.prefix(), run) != null) {
      return Future.failedFuture(
          new IllegalStateException(
              "another peer already uses the event bus address "
                  + addresses.prefix()
                  + " in this Vert.x instance; set address to run several peers, or deploy"
                  + " GossipVerticle only once (one instance)"));
    }
    for (Operation operation : Operation.values()) {
      Function<Object, Future<JsonObject>> handler = handler(operation);
      if (handler != null) {
        served.add(
            bus.serve(
                operation.address(addresses.prefix()),
                body -> handler.apply(body).recover(BusService::notStarted)));
      }
    }
    return Future.all(served.stream().map(MessageConsumer::completion).toList()).mapEmpty();
  }

  void sharedDataAdmin(SharedDataAdmin admin) {
    this.admin = admin;
  }

  Future<Void> close() {
    return Future.join(served.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  /** Returns {@code null} for the operations that the store handles. */
  private @Nullable Function<Object, Future<JsonObject>> handler(Operation operation) {
    return switch (operation) {
      case LIST -> withoutFields(this::members);
      case JOIN -> this::join;
      case LEAVE -> withoutFields(() -> emptyReply(leave()));
      case REJOIN -> withoutFields(() -> emptyReply(node.rejoin()));
      case AWAY -> body -> emptyReply(node.away(Requests.away(body)));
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

  private Future<Void> leave() {
    return PeerLifecycle.of(vertx, addresses.prefix()).leave(node::leaveGroup);
  }

  private Future<JsonObject> everywhere(Object body) {
    return node.everywhere(Requests.everywhere(body))
        .map(missing -> new JsonObject().put("missing", new JsonArray(missing)));
  }

  private Future<JsonObject> routing(Object body) {
    RoutingRequest request = RoutingRequest.of(body);
    return node.unresponsive(request.inUse(), request.avoided()).map(RoutingRequest::reply);
  }

  private Future<JsonObject> stats() {
    return node.countLost()
        .transform(counted -> node.get(running -> reports.addTo(running.stats())))
        .map(stats -> ServiceStats.addTo(stats, vertx, addresses.prefix()))
        .compose(this::withStoreStats);
  }

  /** Adds the store's statistics and problems, if there is a store and it responds in time. */
  private Future<JsonObject> withStoreStats(JsonObject stats) {
    return bus.request(addresses.storageStats(), new JsonObject(), STORE_STATS_MILLIS)
        .transform(
            (store, failure) ->
                Future.succeededFuture(store == null ? stats : addStoreStats(stats, store)));
  }

  private static JsonObject addStoreStats(JsonObject stats, JsonObject store) {
    List<Problem> problems =
        Stream.of("problem", "setAside")
            .filter(store::containsKey)
            .map(field -> PeerProblems.of(PeerProblems.STORAGE, "store: " + store.getString(field)))
            .toList();
    return ConditionJson.addProblems(stats, problems).put("storage", store);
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
        .map(EventHeard::toJson);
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
    KeysRequest request = TalkRequests.keys(body);
    return node.commands()
        .keys(keyOperation(request.operation()), request.key())
        .map(KeysAnswer::toJson);
  }

  private static KeyOperation keyOperation(KeysRequest.Operation operation) {
    return switch (operation) {
      case INSTALL -> KeyOperation.INSTALL;
      case USE -> KeyOperation.USE;
      case REMOVE -> KeyOperation.REMOVE;
      case LIST -> KeyOperation.LIST;
    };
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
        .set(request.key(), request.value(), request.ttlMillis(), request.channel())
        .map(StateJson::encode)
        .compose(entry -> onceStored(persist(entry), entry));
  }

  private Future<?> persist(JsonObject entry) {
    return bus.request(addresses.storageState(), entry, STORE_WRITE_MILLIS);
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
    // Submit both calls together, so that no later request runs between them.
    Future<Optional<StateEntry>> last = node.state().get("", key);
    return node.state()
        .delete(key)
        .compose(deleted -> last.map(found -> found.filter(entry -> deleted)))
        .map(
            found ->
                found.orElseThrow(
                    () -> FailureCode.NOT_FOUND.failure("this peer has no key " + key)))
        .compose(entry -> onceStored(persist(StateJson.encode(entry.deleted())), new JsonObject()));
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
    return node.state()
        .list()
        .map(BusService::withoutClusterKeys)
        .map(all -> all.of(request))
        .compose(this::encodeState);
  }

  private Future<JsonObject> encodeState(StateList list) {
    if (list.entries().size() <= MAX_INLINE_ENTRIES) {
      return Future.succeededFuture(list.toJson());
    }
    Promise<JsonObject> reply = Promise.promise();
    bus.answerOnWorker(list::toJson, reply);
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
