package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.KeyOwnership;
import io.gossip.client.LiveGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import java.util.function.UnaryOperator;

/** Renders each page once, on the member that owns its path. */
final class ShardedCache {
  private final LiveGroup group;
  private final KeyOwnership ownership;

  ShardedCache(Vertx vertx, GossipClient client, UnaryOperator<String> render) {
    group = client.group();
    ownership = group.ownership();
    LocalMap<String, String> pages = vertx.sharedData().getLocalMap("pages");
    client.onRequest(
        "page",
        request -> {
          String html = pages.computeIfAbsent(request.getString("path"), render);
          return Future.succeededFuture(JsonObject.of("html", html));
        });
    ownership.onChange(
        change -> pages.keySet().stream().filter(change::lost).forEach(pages::remove));
  }

  Future<String> page(String path) {
    return group
        .ready()
        .compose(_ -> ownership.request(path, "page", JsonObject.of("path", path)))
        .map(response -> response.json().getString("html"));
  }
}
