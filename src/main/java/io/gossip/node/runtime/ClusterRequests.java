package io.gossip.node.runtime;

import io.gossip.bus.internal.ClusterStatus;
import io.gossip.bus.internal.ConsumersAnswer;
import io.gossip.bus.internal.JsonEnvelope;
import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.Workers;
import io.gossip.member.StateEntry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code gossip.cluster}. Only the Raft leader knows the lag and the latest data, so other
 * nodes ask the leader, and members without shared data ask a node. Used on the node's context
 * only.
 */
final class ClusterRequests extends MessageRequests {
  private static final long DIRECT_MILLIS = 1_000;

  /** The receiver may have to try the leader and then another replica. */
  private static final long FORWARDED_MILLIS = 2_500;

  private static final int NODES_TO_TRY = 2;

  private final Set<String> announcers = new HashSet<>();

  /** The members that have described themselves as nodes. */
  private final Set<String> nodes = new TreeSet<>();

  private volatile @Nullable Function<String, Future<JsonObject>> handler;

  ClusterRequests(Context context, GossipNode node) {
    super(context, node, JsonEnvelope.STATUS);
  }

  void handler(Function<String, Future<JsonObject>> handler) {
    this.handler = handler;
  }

  Future<JsonObject> serve(Object body) {
    String filter = ClusterStatus.filter(body);
    Future<JsonObject> sharedData =
        node.call(peer -> handler == null ? fromAnyNode(filter) : resolve(filter));
    return eventBus(filter)
        .compose(
            status -> sharedData.map(shared -> status.put("sharedData", shared)).otherwise(status));
  }

  /** Decoding all registrations takes too long for the event loop. */
  private Future<JsonObject> eventBus(String filter) {
    return node.members()
        .compose(
            list ->
                node.state()
                    .list()
                    .compose(
                        state ->
                            Workers.COMPUTE.run(
                                context,
                                () ->
                                    ClusterStatus.eventBus(
                                        ConsumersAnswer.of(
                                            Optional.empty(), list.members(), state.entries()),
                                        filter))));
  }

  /** Prefers nodes that have led the Raft group: they are known to have MicroRaft. */
  private Future<JsonObject> fromAnyNode(String filter) {
    List<String> candidates =
        nodes.stream()
            .filter(node::present)
            .sorted(Comparator.comparing(name -> !announcers.contains(name)))
            .limit(NODES_TO_TRY)
            .toList();
    Future<JsonObject> result = Future.failedFuture("no member with shared data is reachable");
    for (String candidate : candidates) {
      result = result.recover(cause -> ask(candidate, filter, true));
    }
    return result;
  }

  private Future<JsonObject> local(String filter) {
    Function<String, Future<JsonObject>> local = handler;
    Promise<JsonObject> done = Promise.promise();
    if (local == null) {
      done.fail("this member has no shared data");
    } else {
      local.apply(filter).onComplete(result -> context.runOnContext(now -> done.handle(result)));
    }
    return done.future();
  }

  private Future<JsonObject> resolve(String filter) {
    return local(filter)
        .compose(
            own -> {
              JsonObject raft = own.getJsonObject("raft");
              if (raft == null) {
                return Future.succeededFuture(own);
              }
              String leader = raft.getString("leader");
              Future<JsonObject> ofLeader =
                  canAsk(leader) ? ask(leader, filter, false) : Future.succeededFuture(own);
              return ofLeader.otherwise(own).compose(status -> withData(status, raft, filter));
            });
  }

  /** A node without a copy shows that of a reachable replica. */
  private Future<JsonObject> withData(JsonObject status, JsonObject raft, String filter) {
    Optional<String> replica =
        raft.getJsonArray("replicas").stream()
            .map(each -> ((JsonObject) each).getString("name"))
            .filter(name -> canAsk(name) && !name.equals(raft.getString("leader")))
            .findFirst();
    if (status.containsKey("data") || replica.isEmpty()) {
      return Future.succeededFuture(status);
    }
    return ask(replica.get(), filter, false)
        .map(
            other ->
                other.getValue("data") instanceof JsonObject data
                    ? status.put("data", data.put("stale", true))
                    : status)
        .otherwise(status);
  }

  private boolean canAsk(String member) {
    return !member.equals(node.name()) && node.present(member) && nodes.contains(member);
  }

  private Future<JsonObject> ask(String member, String filter, boolean forward) {
    JsonObject body = new JsonObject().put("filter", filter).put("forward", forward);
    return ask(member, body, "request", forward ? FORWARDED_MILLIS : DIRECT_MILLIS);
  }

  @Override
  void received(String from, JsonObject body) {
    if (body.getValue("request") instanceof String id
        && body.getValue("filter") instanceof String filter) {
      (Boolean.TRUE.equals(body.getValue("forward")) ? resolve(filter) : local(filter))
          .onSuccess(status -> send(from, new JsonObject().put("reply", id).put("status", status)));
    } else if (body.getValue("reply") instanceof String id
        && body.getValue("status") instanceof JsonObject status) {
      responded(from, id, status);
    }
  }

  @Override
  public void stateChanged(StateEntry entry) {
    switch (entry.key()) {
      case VertxNode.KEY -> include(nodes, entry.peer(), !entry.gone());
      case VertxNode.VOTERS_KEY -> include(announcers, entry.peer(), !entry.gone());
      default -> {}
    }
  }

  private static void include(Set<String> set, String member, boolean included) {
    if (included) {
      set.add(member);
    } else {
      set.remove(member);
    }
  }
}
