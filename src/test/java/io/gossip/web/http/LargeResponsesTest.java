package io.gossip.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.member.MemberState;
import io.gossip.web.FakePeer;
import io.gossip.web.Site;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An expensive response is computed once, off the event loop, and compressed. */
@Timeout(60)
class LargeResponsesTest {
  private static final JsonObject FILM = new JsonObject().put("film", 1);

  private final Vertx vertx = Vertx.vertx();
  private final FakePeer peer = new FakePeer(vertx, "large", "r");

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void aLongListIsCompressedIfTheClientAcceptsIt() throws Exception {
    for (int i = 1; i < 100; i++) {
      peer.with(FakePeer.member("member-" + i, i, MemberState.ALIVE, 900));
    }
    Site site = Site.on(vertx, "large");
    Site.Answer plain = site.get("/api/v1/members");
    assertEquals(99, plain.json().getJsonArray("members").size());
    assertNull(plain.headers().get("content-encoding"));
    Site.Answer small = site.get("/api/v1/members", "accept-encoding", "gzip");
    assertEquals("gzip", small.headers().get("content-encoding"));
    assertEquals("accept-encoding", small.headers().get("vary"));
    int length = Integer.parseInt(small.headers().get("content-length"));
    assertTrue(length < plain.body().length() / 4, length + " of " + plain.body().length());
    Site.Answer head = site.ask(HttpMethod.HEAD, "/api/v1/members", null);
    assertEquals("", head.body());
    Site.Answer one = site.get("/api/v1/members/member-1", "accept-encoding", "gzip");
    assertNull(one.headers().get("content-encoding"), "a packet is small enough");
  }

  @Test
  void equalRequestsShareOneRecording() throws Exception {
    AtomicInteger made = new AtomicInteger();
    Promise<JsonObject> film = Promise.promise();
    new LocalBus(vertx)
        .serve(
            new Addresses("large").film(),
            body -> {
              made.incrementAndGet();
              return film.future();
            });
    Site site = Site.on(vertx, "large");
    List<Future<Site.Answer>> asked = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      asked.add(site.getting("/api/v1/film?from=7"));
    }
    Future<Site.Answer> other = site.getting("/api/v1/film?from=8");
    while (made.get() < 2) {
      site.get("/api/v1/stats"); // each waits for the earlier ones
    }
    film.complete(FILM);
    for (Future<Site.Answer> each : asked) {
      assertEquals(FILM, each.await(10, TimeUnit.SECONDS).json());
    }
    assertEquals(FILM, other.await(10, TimeUnit.SECONDS).json());
    assertTrue(made.get() < 11, made + " films were made for 11 requests of two kinds");
  }

  @Test
  void aRefusalIncludesRetryAfter() throws Exception {
    new LocalBus(vertx)
        .serve(
            new Addresses("large").film(),
            body -> Future.failedFuture(FailureCode.TOO_MANY.failure("at most 8 at a time")));
    Site.Answer refused = Site.on(vertx, "large").get("/api/v1/film");
    assertEquals(429, refused.status());
    assertEquals("1", refused.headers().get("retry-after"));
    assertEquals("at most 8 at a time", refused.json().getString("detail"));
  }
}
