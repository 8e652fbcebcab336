package io.gossip.web.http;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** What all answers have in common that a client follows as they grow (server-sent events). */
public final class ServerSent {
  private static final String TYPE = "text/event-stream";

  private ServerSent() {}

  /** Whether the client wants to follow; what is cached must know that it had a choice. */
  public static boolean wanted(RoutingContext rc) {
    rc.response().putHeader("vary", "accept");
    String accept = rc.request().getHeader("accept");
    return accept != null && accept.contains(TYPE) && rc.request().method() != HttpMethod.HEAD;
  }

  /** The head; proxies shall not hold anything back. */
  public static HttpServerResponse begin(HttpServerResponse response) {
    return response
        .setChunked(true)
        .putHeader("content-type", TYPE)
        .putHeader("cache-control", "no-store")
        .putHeader("x-accel-buffering", "no");
  }

  /** One event with its name. */
  public static String event(String name, JsonObject data) {
    return "event: " + name + "\ndata: " + JsonFormat.text(data) + "\n\n";
  }
}
