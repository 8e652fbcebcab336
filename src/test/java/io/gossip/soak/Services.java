package io.gossip.soak;

import io.gossip.bus.internal.VertxNode;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * An event bus consumer and a keyed service of a {@link SoakNode}, and a steady load on both. Each
 * replies with the name of its node. Used on one context.
 */
final class Services {
  private static final int REQUEST_MILLIS = 40;
  private static final int KEYED_REQUEST_MILLIS = 250;
  private static final int KEYS = 30;
  private static final String NAME = "soak";
  private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(5_000);

  private final String node;
  private final JsonObject answeredAt = new JsonObject();
  private final List<JsonObject> recorded = new ArrayList<>();
  private final Supplier<List<String>> nodeIds;
  private final Vertx vertx;
  private final KeyedService keyed;
  private int nextKey;

  Services(Vertx vertx, String node, Supplier<List<String>> nodeIds) {
    this.nodeIds = nodeIds;
    this.vertx = vertx;
    keyed = GossipClient.create(vertx).keyed(NAME);
    this.node = node;
  }

  Future<Void> start() {
    return Future.all(
            vertx.eventBus().consumer(NAME, request -> request.reply(node)).completion(),
            keyed.serve(
                key -> Future.succeededFuture(node),
                (owner, request) -> Future.succeededFuture(owner),
                (key, owner) -> Future.succeededFuture()))
        .mapEmpty();
  }

  void startLoad() {
    vertx.setPeriodic(REQUEST_MILLIS, due -> request());
    vertx.setPeriodic(KEYED_REQUEST_MILLIS, due -> owner(nextKey++ % KEYS));
  }

  private void request() {
    long sentAt = System.currentTimeMillis();
    List<String> nodes = nodeIds.get().stream().map(VertxNode::member).toList();
    JsonObject record = JsonObject.of("sentAt", sentAt, "nodes", new JsonArray(nodes));
    recorded.add(record);
    vertx
        .eventBus()
        .<String>request(NAME, "", TIMEOUT)
        .onSuccess(reply -> answeredAt.put(reply.body(), sentAt))
        .onComplete(
            reply -> record.put("answeredBy", reply.succeeded() ? reply.result().body() : ""));
  }

  /** When the latest request that each node has answered was sent, in epoch milliseconds. */
  JsonObject answers() {
    return answeredAt.copy();
  }

  /**
   * The requests that were sent between two times, in order. Each has its time, the nodes of the
   * cluster at that time, and the node that answered or an empty string. Fails until all have
   * ended.
   */
  Future<JsonArray> requests(long from, long to) {
    recorded.removeIf(each -> each.getLong("sentAt") < from);
    List<JsonObject> sent = recorded.stream().filter(each -> each.getLong("sentAt") < to).toList();
    return sent.stream().allMatch(each -> each.containsKey("answeredBy"))
        ? Future.succeededFuture(new JsonArray(sent))
        : Future.failedFuture("Some requests have not ended");
  }

  /** Sends a request to each key, and returns the nodes that have answered. */
  Future<JsonArray> owners() {
    return Future.all(IntStream.range(0, KEYS).mapToObj(this::owner).toList())
        .map(all -> new JsonArray(all.list()));
  }

  private Future<String> owner(int key) {
    return keyed.request("k" + key, null, TIMEOUT);
  }
}
