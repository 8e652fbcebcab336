package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.DataMembers.Member;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import io.vertx.pgclient.PgConnection;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A browser whose requests go to three members in turn. No route calls {@code flush}. */
@Timeout(180)
@Slow
class SessionsTest {
  private static final PostgresServer POSTGRES = new PostgresServer();

  private final DataMembers members = new DataMembers();
  private final CookieManager cookies = new CookieManager();
  private final HttpClient browser =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(cookies).build();
  private final List<Integer> ports = new ArrayList<>();
  private final Promise<Void> slowStarted = Promise.promise();
  private final Promise<Void> slowReleased = Promise.promise();
  private int requests;

  @BeforeAll
  static void startDatabase() throws Exception {
    POSTGRES.open();
  }

  @AfterAll
  static void stopDatabase() {
    POSTGRES.close();
  }

  @AfterEach
  void close() {
    browser.shutdownNow();
    members.close();
  }

  @ParameterizedTest
  @EnumSource
  void eachRequestSeesThePreviousOneAndALogoutHolds(EveryBackend backend) throws Exception {
    List<Member> all = backend.start(members, POSTGRES);
    for (Member member : all) {
      serve(member);
    }
    var store = all.getFirst().gossip().sessionStore();
    within(30, store.clear());

    for (int user = 0; user < 20; user++) {
      cookies.getCookieStore().removeAll();
      assertThat(get("/count")).isEqualTo("nobody 1");
      get("/login?name=user" + user);
      for (int count = 2; count <= 6; count++) {
        assertThat(get("/count")).isEqualTo("user" + user + " " + count);
      }
    }
    assertThat(within(30, store.size())).isEqualTo(20);

    CompletableFuture<String> slow = send("/slow");
    within(30, slowStarted.future());
    get("/logout");
    new Poll(Duration.ofSeconds(30), 5)
        .untilEqual("the logout", 19, () -> within(30, store.size()));
    slowReleased.complete();
    assertThat(slow.get(30, TimeUnit.SECONDS)).isEqualTo("user19 7");
    assertThat(get("/count")).isEqualTo("nobody 1");
  }

  @Test
  void aReadWaitsForAWriteThatPostgresHasReceived() throws Exception {
    List<Member> all = EveryBackend.POSTGRES.start(members, POSTGRES);
    var here = all.get(0).gossip().sessionStore();
    var there = all.get(1).gossip().sessionStore();
    Session session = here.createSession(60_000);
    within(30, here.put(session));
    within(30, there.get(session.value()));
    PgConnection blocker = within(30, PgConnection.connect(members.vertx(), POSTGRES.database()));
    within(30, blocker.query("BEGIN; SELECT FROM gossip_map FOR UPDATE").execute());

    var saved = here.put(session.put("cart", 1));
    awaitWaitingStatements(1);
    var next = there.get(session.value());
    awaitWaitingStatements(2);
    within(30, blocker.close());

    assertThat(within(30, next).data()).containsEntry("cart", 1);
    within(30, saved);
  }

  private static void awaitWaitingStatements(int count) throws Exception {
    new Poll(Duration.ofSeconds(5), 5)
        .untilEqual(
            "waiting statements",
            count,
            () -> POSTGRES.sql("SELECT pid FROM pg_locks WHERE NOT granted").size());
  }

  @Test
  void failsAtOnceWithTheRemedyWithoutSharedData() throws Exception {
    Member member = members.start(members.managers.withoutRaft());

    assertThatThrownBy(member.gossip()::sessionStore)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("Set the options sharedData");
  }

  private void serve(Member member) throws Exception {
    Router router = Router.router(member.vertx());
    router.route().handler(member.gossip().sessionHandler());
    router
        .route("/login")
        .handler(
            SimpleAuthenticationHandler.create()
                .authenticate(
                    request ->
                        Future.succeededFuture(User.fromName(request.queryParams().get("name")))));
    router.route("/logout").handler(request -> request.userContext().logout("/"));
    router
        .route("/slow")
        .handler(
            request -> {
              slowStarted.complete();
              slowReleased.future().onSuccess(_ -> request.next());
            });
    router
        .route()
        .handler(
            request -> {
              int count = (Integer) request.session().data().getOrDefault("count", 0);
              if (!request.normalizedPath().equals("/login")) {
                request.session().put("count", ++count);
              }
              request.end(
                  (request.user() == null ? "nobody" : request.user().subject()) + " " + count);
            });
    var server = member.vertx().createHttpServer().requestHandler(router).listen(0, "127.0.0.1");
    ports.add(within(30, server).actualPort());
  }

  private CompletableFuture<String> send(String path) {
    URI uri = URI.create("http://127.0.0.1:" + ports.get(requests++ % ports.size()) + path);
    return browser
        .sendAsync(HttpRequest.newBuilder(uri).build(), ofString())
        .thenApply(response -> response.body());
  }

  private String get(String path) throws Exception {
    return send(path).get(30, TimeUnit.SECONDS);
  }
}
