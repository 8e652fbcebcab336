package launcher;

import io.gossip.app.Gossip;
import io.gossip.member.MemberEvent;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A web application whose instances share one member. Each listens and mounts the dashboard. */
public final class Shop extends VerticleBase {
  private final String instance = UUID.randomUUID().toString();
  private final List<String> events = new ArrayList<>();

  @Override
  public Future<?> start() {
    Router router = routes();
    int port = Integer.parseInt(System.getenv("HTTP_PORT"));
    return Gossip.start(vertx)
        .onSuccess(gossip -> gossip.client().onMembers(this::record))
        .compose(gossip -> gossip.mount(router, "/gossip"))
        .compose(
            mounted -> vertx.createHttpServer().requestHandler(router).listen(port, "127.0.0.1"));
  }

  private void record(MemberEvent event) {
    events.add(event.type().text() + " " + event.member().name());
  }

  private Router routes() {
    Router router = Router.router(vertx);
    router
        .route()
        .handler(
            request -> {
              request.response().putHeader("x-instance", instance);
              request.next();
            });
    router.get("/events").handler(request -> request.json(JsonObject.of("events", events)));
    router
        .get("/order")
        .respond(
            request ->
                vertx
                    .sharedData()
                    .getCounter("orders")
                    .compose(counter -> counter.incrementAndGet())
                    .map(number -> JsonObject.of("number", number)));
    return router;
  }
}
