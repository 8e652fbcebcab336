package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/** Tells all members, asks one, and asks all. */
final class Calls {
  private final GossipClient client;
  private final LiveGroup group;

  Calls(GossipClient client, Map<String, ?> cache, Map<String, ?> sessions) {
    this.client = client;
    // tag::on-evict[]
    client.onEvent("evict", event -> cache.remove(event.getString("key")));
    // end::on-evict[]
    // tag::on-load[]
    client.onRequest("load", body -> Future.succeededFuture(JsonObject.of("n", sessions.size())));
    group = client.group("role", "web"); // create it once; client.group() has all live members
    // end::on-load[]
  }

  Future<?> evict(String key) {
    // tag::evict[]
    return client.event("evict", JsonObject.of("key", key));
    // end::evict[]
  }

  Future<Integer> sessionsOf(String member) {
    // tag::one[]
    return client.request(member, "load", JsonObject.of()).map(load -> load.getInteger("n"));
    // end::one[]
  }

  Future<Integer> allSessions() {
    // tag::all[]
    return group
        .requestAll("load", JsonObject.of())
        .map(results -> results.values().stream().filter(AsyncResult::succeeded))
        .map(loads -> loads.mapToInt(load -> load.result().getInteger("n")).sum());
    // end::all[]
  }
}
