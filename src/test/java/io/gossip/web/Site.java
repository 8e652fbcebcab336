package io.gossip.web;

import io.gossip.node.Waiting;
import io.gossip.web.auth.Login;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A deployed {@link WebVerticle} and a client that asks it. Headers are given as name, value.
 * Unless the options name users, a request without credentials of its own has the owner token.
 */
public final class Site {
  private static final long PATIENCE_SECONDS = 30;
  private static final int MOST_AT_ONCE = 64;
  private static final String EVENTS = "/api/v1/events";

  /** What came back. */
  public record Answer(int status, MultiMap headers, String body) {
    public JsonObject json() {
      return new JsonObject(body);
    }

    public String type() {
      return headers.get("content-type");
    }
  }

  public final WebVerticle verticle;
  private final HttpClient client;
  private final String deployment;
  private final Vertx vertx;
  private final int port;

  /** Null unless this site created its verticle. */
  private WebRoutes routes;

  /** Empty for an anonymous client. */
  private String token = "";

  public Site(Vertx vertx, WebOptions options) throws Exception {
    this(vertx, options, line -> {});
  }

  Site(Vertx vertx, WebOptions options, Consumer<String> audit) throws Exception {
    this(vertx, options, Login.Lifetime.USUAL, audit);
  }

  Site(Vertx vertx, WebOptions options, Login.Lifetime sessions, Consumer<String> audit)
      throws Exception {
    this.vertx = vertx;
    this.verticle =
        new WebVerticle(
            new WebOptions(options),
            (owner, given) ->
                WebRoutes.open(owner, given, false, sessions, audit).map(opened -> routes = opened),
            10_000);
    this.client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(MOST_AT_ONCE));
    this.deployment = vertx.deployVerticle(verticle).await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    this.port = verticle.actualPort();
    this.token = hasUsers(options) ? "" : routes.owner().text();
  }

  private Site(Site other, String token) {
    this.vertx = other.vertx;
    this.verticle = other.verticle;
    this.client = other.client;
    this.deployment = other.deployment;
    this.port = other.port;
    this.routes = other.routes;
    this.token = token;
  }

  public Site(Vertx vertx, WebVerticle verticle) throws Exception {
    this.vertx = vertx;
    this.verticle = verticle;
    this.client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(MOST_AT_ONCE));
    this.deployment = vertx.deployVerticle(verticle).await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    this.port = verticle.actualPort();
  }

  /** A client of an application's server, which has no {@link WebVerticle}. */
  public Site(Vertx vertx, String deployment, int port, HttpClientOptions options) {
    this.vertx = vertx;
    this.verticle = null;
    this.client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(MOST_AT_ONCE));
    this.deployment = deployment;
    this.port = port;
  }

  public static Site on(Vertx vertx, String prefix) throws Exception {
    return new Site(vertx, new WebOptions().setPort(0).setAddress(prefix));
  }

  static boolean hasUsers(WebOptions options) {
    return options.getUsers() != null || options.getUserHeader() != null;
  }

  /** A client of the same server that has no token. */
  public Site anonymous() {
    return withToken("");
  }

  Site withToken(String other) {
    return new Site(this, other);
  }

  String token() {
    return token;
  }

  List<Route> routes() {
    return routes.router().getRoutes();
  }

  Future<Integer> sessions() {
    return routes.sessionCount();
  }

  /** Waits until the peer's list was read: from then on no event is missed. */
  public Site following() throws Exception {
    return heard(0);
  }

  /**
   * Waits until the event of this number has come: what a test's thread publishes is delivered by
   * an event loop, and a request may overtake it.
   */
  public Site heard(long seq) throws Exception {
    String after = EVENTS + "?since=" + seq;
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(3 * PATIENCE_SECONDS);
    Site reader = routes == null ? this : withToken(routes.owner().text());
    for (Answer page = reader.get(after); !stands(page, seq); page = reader.get(after)) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("event " + seq + " was not heard, status " + page.status());
      }
    }
    return this;
  }

  private static boolean stands(Answer page, long seq) {
    return page.status() == 200 && page.json().getLong("seq") >= seq;
  }

  public Answer get(String path, String... headers) throws Exception {
    return ask(HttpMethod.GET, path, null, headers);
  }

  Answer post(String path, String body, String... headers) throws Exception {
    return ask(HttpMethod.POST, path, body, headers);
  }

  public Answer postJson(String path, String body) throws Exception {
    return post(path, body, "content-type", "application/json");
  }

  public Answer ask(HttpMethod method, String path, String body, String... headers)
      throws Exception {
    return asked(method, path, body, headers).await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  /** Asks and does not wait for the answer. */
  public Future<Answer> getting(String path) {
    return asked(HttpMethod.GET, path, null);
  }

  /** Posts JSON and does not wait for the answer. */
  Future<Answer> asking(String path, String body, String... headers) {
    String[] all = Arrays.copyOf(headers, headers.length + 2);
    all[headers.length] = "content-type";
    all[headers.length + 1] = "application/json";
    return asked(HttpMethod.POST, path, body, all);
  }

  private Future<Answer> asked(HttpMethod method, String path, String body, String... headers) {
    return client
        .request(method, port, "127.0.0.1", path)
        .compose(
            request ->
                with(request, headers)
                    .send(body == null ? Buffer.buffer() : Buffer.buffer(body))
                    .compose(Site::answer));
  }

  private static Future<Answer> answer(HttpClientResponse response) {
    return response
        .body()
        .map(body -> new Answer(response.statusCode(), response.headers(), body.toString()));
  }

  /** These headers and the proof of being the user who runs the peer. */
  String[] asOwner(String... headers) {
    String url = verticle.ownerUrl();
    String[] all = Arrays.copyOf(headers, headers.length + 2);
    all[headers.length] = "authorization";
    all[headers.length + 1] = "Bearer " + url.substring(url.indexOf('=') + 1);
    return all;
  }

  public LiveStream stream(String path, String... headers) throws Exception {
    LiveStream stream = new LiveStream();
    client
        .request(HttpMethod.GET, port, "127.0.0.1", path)
        .compose(
            request ->
                with(request, headers)
                    .putHeader("accept", "text/event-stream")
                    .send()
                    .onSuccess(stream::reads)) // in here: see LoadBalancing.ask
        .await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    return stream;
  }

  void close() throws Exception {
    vertx.undeploy(deployment).await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private HttpClientRequest with(HttpClientRequest request, String... headers) {
    for (int i = 0; i < headers.length; i += 2) {
      request.putHeader(headers[i], headers[i + 1]);
    }
    if (!token.isEmpty()
        && Stream.of("authorization", "x-gossip-token", "cookie")
            .noneMatch(request.headers()::contains)) {
      request.putHeader("authorization", "Bearer " + token);
    }
    return request;
  }

  /** Reads a path until its body meets the condition, and returns that body. */
  String awaitBody(Vertx timers, String path, Predicate<String> condition) throws Exception {
    return Waiting.until(
        timers,
        60,
        () -> Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> bodyOf(path))),
        condition);
  }

  private String bodyOf(String path) {
    try {
      return get(path).body();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
