package io.gossip.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.client.GossipClient;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.web.FakePeer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventStreamsTest {
  private final Vertx vertx = Vertx.vertx();
  private final EventLog log = new EventLog(1);
  private final EventStreams streams = new EventStreams(vertx, log, 1);
  private final PeerWatch watch = new PeerWatch(GossipClient.create(vertx), log, () -> {});

  /** Authentication takes a moment, during which a browser may leave the page. */
  @Test
  void aClientThatDisconnectsBeforeTheStreamBeginsTakesNoSlot() throws Exception {
    CompletableFuture<Boolean> room = new CompletableFuture<>();
    try {
      HttpServer server =
          vertx
              .createHttpServer()
              .requestHandler(
                  request ->
                      request
                          .connection()
                          .closeHandler(gone -> vertx.runOnContext(now -> serve(request, room))))
              .listen(0, "127.0.0.1")
              .await(20, TimeUnit.SECONDS);
      try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
        client
            .getOutputStream()
            .write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      }
      assertTrue(room.get(20, TimeUnit.SECONDS));
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void streamThatThrowsIsDroppedAndTheOthersAreServed() throws Exception {
    List<String> broken = new ArrayList<>();
    List<String> healthy = new ArrayList<>();
    try {
      for (HttpServerResponse response :
          List.of(response(broken, true), response(healthy, false))) {
        streams.add(
            "browser",
            response,
            new EventStream.Place("", 0),
            watch,
            () -> Future.succeededFuture(true));
      }
      streams.pass("first", new JsonObject());
      streams.pass("second", new JsonObject());
      assertTrue(healthy.toString().matches("(?s).*first.*second.*"), healthy.toString());
      assertFalse(broken.toString().contains("second"), broken.toString());
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void aFloodOfUserEventsDisplacesNoOtherNotice() throws Exception {
    try {
      streams.note("conflict", JsonObject.of("name", "api-1"));
      for (int i = 1; i <= 500; i++) {
        streams.note("user-event", JsonObject.of("lamport", i));
      }
      JsonArray kept = streams.notices().toJson();
      assertEquals(200, kept.size());
      assertEquals("conflict", kept.getJsonObject(0).getString("type"));
      assertEquals(JsonObject.of("lamport", 302), kept.getJsonObject(1).getJsonObject("body"));
      assertEquals(JsonObject.of("lamport", 500), kept.getJsonObject(199).getJsonObject("body"));
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void aMemberEventThatIsWaitingPrecedesFurtherUserEvents() throws Exception {
    List<String> written = new ArrayList<>();
    try {
      log.listed("run", 0);
      streams.add(
          "browser",
          response(written, false),
          new EventStream.Place("run", 0),
          watch,
          () -> Future.succeededFuture(true));
      Member failed = FakePeer.member("api-2", 2, MemberState.DEAD, 0);
      MemberCounts counts = MemberCounts.of(List.of(failed));
      log.add(
          new MemberEvent("run", 1, 0, MemberEventType.FAILED, failed, counts, "", Evidence.NONE));
      streams.note("user-event", JsonObject.of("name", "chat"));
      assertTrue(written.toString().matches("(?s).*member-failed.*chat.*"), written.toString());
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  /** Records what is written. A broken response throws when it gets the event "first". */
  private static HttpServerResponse response(List<String> written, boolean broken) {
    return (HttpServerResponse)
        Proxy.newProxyInstance(
            HttpServerResponse.class.getClassLoader(),
            new Class<?>[] {HttpServerResponse.class},
            (self, method, arguments) -> {
              if (method.getName().equals("write")) {
                written.add((String) arguments[0]);
                if (broken && arguments[0].toString().contains("first")) {
                  throw new IllegalStateException("Response has already been written");
                }
              }
              Class<?> type = method.getReturnType();
              return type == boolean.class ? false : type.isInstance(self) ? self : null;
            });
  }

  private void serve(HttpServerRequest request, CompletableFuture<Boolean> room) {
    try {
      streams.add(
          "browser",
          request.response(),
          new EventStream.Place("", 0),
          watch,
          () -> Future.succeededFuture(true));
    } finally {
      vertx.runOnContext(later -> room.complete(streams.roomFor("browser")));
    }
  }
}
