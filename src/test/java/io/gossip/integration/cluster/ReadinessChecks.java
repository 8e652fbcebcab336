package io.gossip.integration.cluster;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;

/** Asks members for their health from a Vert.x instance that outlives them. */
final class ReadinessChecks {
  record Response(int status, JsonObject body) {}

  final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient();

  /** The status is 0 if nothing listens. */
  Future<Response> get(int port, String path) {
    return client
        .request(HttpMethod.GET, port, "127.0.0.1", path)
        .compose(
            (HttpClientRequest request) ->
                request
                    .send()
                    .compose(
                        response ->
                            response
                                .body()
                                .map(
                                    body ->
                                        new Response(response.statusCode(), body.toJsonObject()))))
        .otherwise(new Response(0, new JsonObject()));
  }

  Future<Integer> ready(int port) {
    return get(port, "/health/ready").map(Response::status);
  }
}
