package io.gossip;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.util.function.Function;

/**
 * Single GET requests to the loopback address. Vert.x closes a client that the garbage collector
 * finds unreachable, so each client is referenced until its request has ended.
 */
public final class LocalHttp {
  private LocalHttp() {}

  public static Future<Buffer> body(Vertx vertx, int port, String path) {
    return get(vertx, port, path, request -> request.send().compose(HttpClientResponse::body));
  }

  /** The same with the owner token. */
  public static Future<Buffer> asOwner(Vertx vertx, int port, String path) {
    HttpClient client = vertx.createHttpClient();
    return Owner.body(client, "http://127.0.0.1:" + port + path).andThen(ended -> client.close());
  }

  /** The exchange sends the request and reads the whole response. */
  public static <T> Future<T> get(
      Vertx vertx, int port, String path, Function<HttpClientRequest, Future<T>> exchange) {
    HttpClient client = vertx.createHttpClient();
    return client
        .request(HttpMethod.GET, port, "127.0.0.1", path)
        .compose(exchange)
        .andThen(ended -> client.close());
  }
}
