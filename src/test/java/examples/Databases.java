package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.gossip.member.Member;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** An application's verticle that works with the members of its cluster. */
public final class Databases extends VerticleBase {
  private int cleaned;

  @Override
  public Future<?> start() {
    // tag::group[]
    LiveGroup databases = GossipClient.create(vertx).group("role", "db");
    vertx
        .eventBus()
        .localConsumer(
            "shop.databases",
            request ->
                request.reply(
                    new JsonArray(databases.members().stream().map(Member::name).toList())));
    // end::group[]
    // tag::first[]
    LiveGroup shops = GossipClient.create(vertx).group("role", "shop");
    vertx
        .eventBus()
        .localConsumer(
            "shop.midnight",
            midnight -> {
              if (shops.isSelfFirst()) {
                cleanUp(); // normally runs on one member; must be idempotent
              }
              midnight.reply(cleaned);
            });
    // end::first[]
    GossipClient.create(vertx).onEvents(event -> applied(event.json()));
    return Future.all(databases.ready(), shops.ready());
  }

  private void cleanUp() {
    cleaned++;
  }

  private void applied(JsonObject prices) {
    vertx.eventBus().publish("shop.prices", prices);
  }
}
