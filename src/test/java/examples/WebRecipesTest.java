package examples;

import static io.gossip.Futures.await;
import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.app.Gossip;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebRecipesTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<HttpClient> browsers = new ArrayList<>();
  private volatile Instant now = Instant.parse("2027-01-01T12:00:45Z");
  private WebRecipes recipes;
  private int port;

  @BeforeEach
  void start() throws TimeoutException {
    FakeGossip.create(vertx);
    Gossip gossip = await(Gossip.start(vertx));
    recipes = new WebRecipes(gossip, () -> now);
    Router router = Router.router(vertx);
    router.route().handler(gossip.sessionHandler());
    router
        .route("/login")
        .handler(
            SimpleAuthenticationHandler.create()
                .authenticate(rc -> Future.succeededFuture(User.fromName(rc.request().query()))))
        .handler(rc -> recipes.loggedIn(rc).onComplete(_ -> rc.end(), rc::fail));
    router.route("/account").handler(recipes::checkLogin).handler(rc -> rc.end());
    router.route("/search").handler(recipes::limit).handler(rc -> rc.end());
    port =
        await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();
  }

  @AfterEach
  void stop() throws TimeoutException {
    browsers.forEach(HttpClient::shutdownNow);
    await(vertx.close());
  }

  private HttpClient logIn(String user) throws Exception {
    HttpClient browser =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager())
            .build();
    browsers.add(browser);
    get(browser, "/login?" + user);
    return browser;
  }

  private HttpResponse<Void> get(HttpClient browser, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return browser.send(HttpRequest.newBuilder(uri).build(), discarding());
  }

  @Test
  void aRefusedRequestSucceedsAfterItsRetryAfter() throws Exception {
    HttpClient browser = logIn("ada");
    for (int i = 0; i < 100; i++) {
      assertThat(get(browser, "/search").statusCode()).isEqualTo(200);
    }

    HttpResponse<Void> refused = get(browser, "/search");
    assertThat(refused.statusCode()).isEqualTo(429);
    assertThat(refused.headers().firstValue("Retry-After")).hasValue("15");

    now = now.plusSeconds(15);
    assertThat(get(browser, "/search").statusCode()).isEqualTo(200);
  }

  @Test
  void aLogoutEverywhereEndsOnlyTheEarlierLoginsOfItsUser() throws Exception {
    List<HttpClient> earlier = List.of(logIn("ada"), logIn("ada"));
    HttpClient other = logIn("grace");
    assertThat(get(earlier.getFirst(), "/account").statusCode()).isEqualTo(200);

    await(recipes.logOutEverywhere("ada"));

    for (HttpClient browser : earlier) {
      assertThat(get(browser, "/account").statusCode()).isEqualTo(302);
    }
    assertThat(get(other, "/account").statusCode()).isEqualTo(200);
    assertThat(get(logIn("ada"), "/account").statusCode()).isEqualTo(200);
  }
}
