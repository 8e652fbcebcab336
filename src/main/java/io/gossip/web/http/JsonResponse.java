package io.gossip.web.http;

import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * A JSON response body, with a compressed copy if it is large. Large bodies are encoded and
 * compressed on a worker, because the peer may share the event loop.
 */
public final class JsonResponse {
  /** Smaller bodies are not compressed. */
  static final int COMPRESSED_FROM = 4 * 1024;

  /** Longer lists are encoded on a worker. */
  private static final int FEW = 50;

  private final Buffer text;
  private final @Nullable Buffer compressed;

  private JsonResponse(Buffer text) {
    this.text = text;
    this.compressed =
        text.length() < COMPRESSED_FROM
            ? null
            : Buffer.buffer(Gzip.of(text.getBytes(), Deflater.BEST_SPEED));
  }

  public static Future<JsonResponse> of(Vertx vertx, JsonObject json) {
    if (!small(json)) {
      return Workers.COMPUTE.run(vertx, () -> new JsonResponse(JsonFormat.buffer(json)));
    }
    return of(vertx, JsonFormat.buffer(json));
  }

  /** Wraps JSON that is already encoded. */
  public static Future<JsonResponse> of(Vertx vertx, Buffer text) {
    return text.length() < COMPRESSED_FROM
        ? Future.succeededFuture(new JsonResponse(text))
        : Workers.COMPUTE.run(vertx, () -> new JsonResponse(text));
  }

  /** Sends a short document at once, without a worker or compression. */
  public static void sendShort(RoutingContext rc, JsonObject json) {
    rc.response().putHeader("content-type", "application/json").end(JsonFormat.buffer(json));
  }

  private static boolean small(JsonObject json) {
    return json.stream()
        .noneMatch(field -> field.getValue() instanceof JsonArray list && list.size() > FEW);
  }

  public void send(RoutingContext rc) {
    HttpServerResponse response = rc.response();
    if (response.closed()) {
      return;
    }
    response.putHeader("content-type", "application/json");
    if (compressed != null) {
      response.putHeader("vary", "accept-encoding");
    }
    if (compressed != null && Gzip.takenBy(rc.request())) {
      response.putHeader("content-encoding", "gzip");
      BodyWriter.send(rc.request(), compressed);
    } else {
      BodyWriter.send(rc.request(), text);
    }
  }
}
