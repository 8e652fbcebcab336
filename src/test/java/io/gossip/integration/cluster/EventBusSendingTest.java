package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a sender sees on a cluster with the default options. */
@Timeout(120)
class EventBusSendingTest {
  private static final JsonObject UNENCODABLE = new JsonObject().put("value", new Object());

  private static Vertx local;
  private static Vertx remote;

  @BeforeAll
  static void start() throws Exception {
    Managers managers = new Managers();
    local = within(30, Managers.start(managers.next(), new VertxOptions()));
    remote = within(30, Managers.start(managers.next(), new VertxOptions()));
    consume(remote, "remote", "remote", 1);
    // Vert.x encodes in the sender's call only once the connection is open.
    within(30, local.eventBus().request("remote", ""));
  }

  @AfterAll
  static void close() throws Exception {
    within(30, Future.join(local.close(), remote.close()));
  }

  private static void consume(Vertx node, String address, String reply, int count)
      throws Exception {
    for (int i = 0; i < count; i++) {
      within(30, node.eventBus().consumer(address, message -> message.reply(reply)).completion());
    }
  }

  private static Map<Object, Integer> shares(String address) throws Exception {
    Map<Object, Integer> counts = new TreeMap<>();
    for (int i = 0; i < 300; i++) {
      counts.merge(within(30, local.eventBus().request(address, "")).body(), 1, Integer::sum);
    }
    return counts;
  }

  @Test
  void sharesFollowTheNumberOfConsumers() throws Exception {
    consume(local, "work", "local", 1);
    consume(remote, "work", "remote", 2);
    assertEquals(Map.of("local", 100, "remote", 200), shares("work"));

    consume(local, "work", "local", 1);
    assertEquals(Map.of("local", 150, "remote", 150), shares("work"));

    consume(remote, "work", "remote", 2);
    assertEquals(Map.of("local", 100, "remote", 200), shares("work"));
  }

  @Test
  void encodingErrorIsThrownToASenderWithoutAContext() {
    assertEncodingFails(local.eventBus());
    assertNull(local.exceptionHandler());
  }

  @Test
  void encodingErrorIsThrownToAVerticleAndNotToItsExceptionHandler() throws Exception {
    List<Throwable> reported = new CopyOnWriteArrayList<>();
    Handler<Throwable> handler = reported::add;
    for (ThreadingModel model : List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)) {
      within(
          30,
          local.deployVerticle(
              (Context context) -> {
                context.exceptionHandler(handler);
                assertEncodingFails(local.eventBus());
                assertSame(handler, context.exceptionHandler());
                return Future.succeededFuture();
              },
              new DeploymentOptions().setThreadingModel(model)));
    }
    assertEquals(List.of(), reported);
  }

  private static void assertEncodingFails(EventBus bus) {
    assertThrows(EncodeException.class, () -> bus.request("remote", UNENCODABLE));
    assertThrows(EncodeException.class, () -> bus.send("remote", UNENCODABLE));
    assertThrows(EncodeException.class, () -> bus.publish("remote", UNENCODABLE));
  }

  @Test
  void consumerCanReportThatItsReplyCannotBeEncoded() throws Exception {
    within(
        30,
        remote
            .eventBus()
            .consumer(
                "reply",
                request -> {
                  try {
                    request.reply(UNENCODABLE);
                  } catch (EncodeException e) {
                    request.fail(500, "cannot encode");
                  }
                })
            .completion());

    ReplyException failure =
        assertThrows(ReplyException.class, () -> within(30, local.eventBus().request("reply", "")));
    assertEquals(500, failure.failureCode());
  }

  @Test
  void addressStillWorksAfterItsFirstMessageCouldNotBeEncoded() throws Exception {
    consume(remote, "fresh", "remote", 1);
    assertThrows(EncodeException.class, () -> local.eventBus().send("fresh", UNENCODABLE));

    assertEquals("remote", within(30, local.eventBus().request("fresh", "")).body());
  }
}
