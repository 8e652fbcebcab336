package io.gossip.shareddata.sessions;

import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static java.util.stream.Collectors.joining;

import io.vertx.core.json.JsonObject;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** A browser whose requests go to any process of the {@link SessionSite}. */
final class SiteVisitor {
  static final String COOKIE = "vertx-web.session";

  /** A response, which shows the session as its request has found it. */
  record Page(int status, List<String> cookies, JsonObject body) {
    String id() {
      return body.getString("id");
    }

    String user() {
      return body.getString("user");
    }

    Map<String, Object> values() {
      return body.getJsonObject("values").getMap();
    }
  }

  final Map<String, HttpCookie> jar = new ConcurrentHashMap<>();

  private final SiteCluster site;
  private final String prefix;

  /** The prefix chooses the handler. */
  SiteVisitor(SiteCluster site, String prefix) {
    this.site = site;
    this.prefix = prefix;
  }

  /** Another browser, with only this value of the session's cookie. */
  SiteVisitor with(String cookie) {
    SiteVisitor other = new SiteVisitor(site, prefix);
    other.jar.put(COOKIE, new HttpCookie(COOKIE, cookie));
    return other;
  }

  String cookie() {
    return jar.get(COOKIE).getValue();
  }

  Page get(String path) {
    return send(path).join();
  }

  CompletableFuture<Page> send(String path) {
    return send(anyPort(), prefix + path);
  }

  /** Requests a path that has no session. */
  Page call(String path) {
    return send(anyPort(), path).join();
  }

  /** Starts a request that has read its session, and returns what ends it. */
  Supplier<Page> hold(String path) {
    int port = anyPort();
    String name = UUID.randomUUID().toString();
    CompletableFuture<Page> slow = send(port, prefix + path + "&hold=" + name);
    send(port, "/await?" + name + ".runs").join();
    return () -> send(port, "/signal?" + name).thenCompose(_ -> slow).join();
  }

  private int anyPort() {
    return site.ports().get(ThreadLocalRandom.current().nextInt(site.ports().size()));
  }

  private CompletableFuture<Page> send(int port, String path) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofSeconds(30));
    String cookies =
        jar.values().stream()
            .filter(cookie -> !cookie.hasExpired())
            .map(cookie -> cookie.getName() + "=" + cookie.getValue())
            .collect(joining("; "));
    if (!cookies.isEmpty()) {
      request.header("Cookie", cookies);
    }
    return site.http.sendAsync(request.build(), ofString()).thenApply(this::received);
  }

  private Page received(HttpResponse<String> response) {
    List<String> cookies = response.headers().allValues("Set-Cookie");
    for (String header : cookies) {
      HttpCookie.parse(header).forEach(cookie -> jar.put(cookie.getName(), cookie));
    }
    return new Page(response.statusCode(), cookies, new JsonObject(response.body()));
  }
}
