package io.gossip.node;

import io.gossip.bus.Addresses;
import io.gossip.bus.ConsumersAnswer;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JoinResult;
import io.gossip.bus.LocalBus;
import io.gossip.bus.MemberJson;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.Requests;
import io.gossip.bus.StateRequests;
import io.gossip.bus.WatchesAnswer;
import io.gossip.member.HostAndPort;
import io.vertx.core.Future;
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

/** Serves a node's requests on the event bus. */
final class BusDoor {
  /** Name of a map of this Vert.x: which run serves an address. */
  private static final String SERVED = "io.gossip.served";

  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;
  private final GossipNode node;
  private final StoreStats store;
  private final RecoveryRequests recovery;
  private final ClusterRequests cluster;
  private final List<MessageConsumer<?>> served = new ArrayList<>();

  BusDoor(
      Vertx vertx,
      LocalBus bus,
      Addresses addresses,
      GossipNode node,
      RecoveryRequests recovery,
      ClusterRequests cluster) {
    this.vertx = vertx;
    this.bus = bus;
    this.addresses = addresses;
    this.node = node;
    this.recovery = recovery;
    this.cluster = cluster;
    this.store = new StoreStats(bus, addresses);
  }

  /**
   * Serves from now on; until the node has started, each answer is NOT_STARTED. Fails if another
   * peer serves there: Vert.x would give each of them every other request.
   */
  Future<Void> open() {
    LocalMap<String, String> map = vertx.sharedData().getLocalMap(SERVED);
    DeploymentHook.of(
        vertx.getOrCreateContext(),
        () -> {
          map.removeIfPresent(addresses.prefix(), node.run());
          return Future.succeededFuture();
        });
    if (map.putIfAbsent(addresses.prefix(), node.run()) != null) {
      return Future.failedFuture(
          new IllegalStateException(
              "another peer already uses the event bus address "
                  + addresses.prefix()
                  + " in this Vert.x instance; set address to run several peers, or deploy"
                  + " GossipVerticle only once (one instance)"));
    }
    serve(addresses.list(), this::list);
    serve(addresses.join(), this::join);
    serve(addresses.leave(), body -> nothing(body, node::leaveGroup));
    serve(addresses.rejoin(), body -> nothing(body, node::rejoin));
    serve(addresses.away(), body -> node.away(Requests.away(body)).map(done -> new JsonObject()));
    serve(addresses.tags(), this::tags);
    serve(addresses.everywhere(), this::everywhere);
    serve(addresses.stats(), this::stats);
    serve(addresses.agreement(), this::agreement);
    serve(addresses.drift(), this::drift);
    serve(
        addresses.watches(),
        body -> node.watches(Requests.member(body)).map(WatchesAnswer::toJson));
    serve(
        addresses.whyOthers(),
        body -> node.whyOthers(Requests.member(body)).map(OthersAnswer::toJson));
    serve(addresses.consumers(), this::consumers);
    serve(addresses.cluster(), cluster::serve);
    serve(addresses.recover(), recovery::serve);
    new TalkDoor(bus, node.commands()).open(addresses, this::serve);
    new StateDoor(bus, addresses, node.state()).open(this::serve);
    return Future.all(served.stream().map(MessageConsumer::completion).toList()).mapEmpty();
  }

  Future<Void> close() {
    return Future.join(served.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  private void serve(String address, Function<Object, Future<JsonObject>> server) {
    served.add(bus.serve(address, body -> server.apply(body).recover(BusDoor::explained)));
  }

  private Future<JsonObject> list(Object body) {
    Requests.empty(body);
    return node.members()
        .map(list -> MemberJson.encodeList(list.run(), list.seq(), list.members()));
  }

  private Future<JsonObject> join(Object body) {
    List<HostAndPort> hosts = Requests.join(body);
    return Joins.joinAll(hosts, Joins.BATCH_MILLIS, node::join).map(JoinResult::toJson);
  }

  private Future<JsonObject> tags(Object body) {
    Map<String, String> tags = Requests.tags(body);
    return node.setTags(tags)
        .map(set -> new JsonObject().put("tags", new JsonObject(Map.copyOf(set))));
  }

  private Future<JsonObject> everywhere(Object body) {
    return node.everywhere(Requests.everywhere(body))
        .map(missing -> new JsonObject().put("missing", new JsonArray(missing)));
  }

  private Future<JsonObject> stats(Object body) {
    Requests.empty(body);
    return node.countLost().transform(counted -> node.stats()).compose(store::addTo);
  }

  private Future<JsonObject> agreement(Object body) {
    Requests.empty(body);
    return node.agreement();
  }

  private Future<JsonObject> drift(Object body) {
    Requests.empty(body);
    return node.drift();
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

  private static Future<JsonObject> nothing(Object body, Supplier<Future<Void>> action) {
    Requests.empty(body);
    return action.get().map(done -> new JsonObject());
  }

  /** A peer that does not run, or that has left, is "not started" to those who ask it. */
  private static Future<JsonObject> explained(Throwable problem) {
    return Future.failedFuture(
        problem instanceof IllegalStateException
            ? FailureCode.NOT_STARTED.failure(problem.getMessage())
            : problem);
  }
}
