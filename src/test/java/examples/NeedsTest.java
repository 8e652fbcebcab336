package examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.app.Gossip;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the examples of common tasks in the manual. */
@Timeout(60)
class NeedsTest {
  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip fake = FakeGossip.create(vertx);
  private final Needs needs = new Needs(vertx);

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void membersAreReportedAndGrouped() throws Exception {
    BlockingQueue<String> log = new LinkedBlockingQueue<>();
    needs.changes(log::add);
    fake.join("web-1", Map.of("role", "web"));
    assertEquals("member-join web-1", log.poll(20, TimeUnit.SECONDS));
    assertEquals("web-1", needs.group().await(20, TimeUnit.SECONDS).get(0).name());
  }

  @Test
  void aServiceIsReachedByItsName() throws Exception {
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(request -> request.response().end("tea at " + request.authority()))
            .listen(0, "127.0.0.1")
            .await(20, TimeUnit.SECONDS);
    fake.join("shop", Map.of("service.orders", Integer.toString(server.actualPort())));
    assertEquals(Buffer.buffer("tea at orders"), needs.service().await(20, TimeUnit.SECONDS));
  }

  @Test
  void aFlagAndAnEventReachAllMembers() throws Exception {
    BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    needs.flag(heard::add);
    needs.setFlag().await(20, TimeUnit.SECONDS);
    assertEquals(true, heard.poll(20, TimeUnit.SECONDS));
    needs.events(heard::add);
    needs.event().await(20, TimeUnit.SECONDS);
    assertEquals(new JsonObject().put("version", 2), heard.poll(20, TimeUnit.SECONDS));
    fake.event("deploy", JsonObject.of("version", 3));
    assertEquals(JsonObject.of("version", 3), heard.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void theOnlyMemberDoesTheJob() throws Exception {
    BlockingQueue<String> done = new LinkedBlockingQueue<>();
    Gossip.start(vertx)
        .compose(
            gossip ->
                Needs.job(
                    gossip,
                    Duration.ofMillis(20),
                    () -> Future.succeededFuture(done.add("cleaned up"))))
        .await(20, TimeUnit.SECONDS);
    assertEquals("cleaned up", done.poll(20, TimeUnit.SECONDS));
  }
}
