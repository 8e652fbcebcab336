package io.gossip.procedures;

import examples.Storefront;
import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * The production example with the manual's cache invalidation. {@code /evict?N} sends N events at
 * once, and {@code /counts} reports the outcomes of the calls and what each instance has received.
 */
@NullMarked
public final class CacheStorefront extends Storefront {
  private static final List<CacheStorefront> INSTANCES = new CopyOnWriteArrayList<>();
  private static final Map<String, Object> OUTCOMES = new ConcurrentHashMap<>();

  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final AtomicInteger deliveries = new AtomicInteger();

  @Override
  public Future<?> start() {
    GossipClient client = GossipClient.create(vertx);
    client.onEvent(
        "evict",
        event -> {
          deliveries.incrementAndGet();
          keys.add(event.getString("key"));
        });
    INSTANCES.add(this);
    return super.start()
        .compose(started -> Gossip.start(vertx))
        .compose(
            gossip ->
                vertx
                    .createHttpServer()
                    .requestHandler(request -> respond(gossip.client(), request))
                    .listen(config().getInteger("testPort"), config().getString("host")));
  }

  private static void respond(GossipClient client, HttpServerRequest request) {
    if (request.path().equals("/evict")) {
      for (int left = Integer.parseInt(request.query()); left > 0; left--) {
        client
            .event("evict", JsonObject.of("key", UUID.randomUUID().toString().substring(24)))
            .onComplete((sent, failure) -> count(failure == null ? "sent" : code(failure)));
      }
    }
    JsonObject counts =
        JsonObject.of(
            "outcomes", new JsonObject(Map.copyOf(OUTCOMES)),
            "keys", INSTANCES.stream().map(each -> each.keys.size()).toList(),
            "deliveries", INSTANCES.stream().map(each -> each.deliveries.get()).toList());
    request.response().end(counts.encode());
  }

  private static String code(Throwable failure) {
    return failure instanceof ReplyException reply ? "" + reply.failureCode() : failure.toString();
  }

  private static void count(String outcome) {
    OUTCOMES.merge(outcome, 1, (before, one) -> (int) before + 1);
  }
}
