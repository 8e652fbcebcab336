package io.gossip.web.http;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Computes an expensive response once for all concurrent requests with the same URI, and encodes it
 * only if a client is still connected. Confined to one event loop.
 */
public final class CoalescedResponses {
  private final Map<String, List<RoutingContext>> waiting = new HashMap<>();

  /** Responds to a request, sharing the result of an identical request in progress. */
  public void answer(RoutingContext rc, Supplier<Future<JsonObject>> making) {
    String asked = rc.request().uri();
    List<RoutingContext> first = new ArrayList<>(List.of(rc));
    List<RoutingContext> others = waiting.putIfAbsent(asked, first);
    if (others != null) {
      others.add(rc);
      return;
    }
    Future.succeededFuture()
        .compose(begin -> making.get())
        .compose(json -> written(rc, json, first))
        .onComplete(
            answer -> respond(asked, answer::send),
            problem -> respond(asked, one -> Problem.send(one, problem)));
  }

  /** An application's handler may have ended a response, for example after a timeout. */
  private void respond(String asked, Consumer<RoutingContext> send) {
    for (RoutingContext reader : Objects.requireNonNull(waiting.remove(asked))) {
      try {
        if (!reader.response().ended()) {
          send.accept(reader);
        }
      } catch (RuntimeException e) {
        reader.fail(e);
      }
    }
  }

  private static Future<JsonResponse> written(
      RoutingContext rc, JsonObject json, List<RoutingContext> readers) {
    return readers.stream().allMatch(reader -> reader.response().closed())
        ? Future.failedFuture("all clients disconnected before the response was ready")
        : JsonResponse.of(rc.vertx(), json);
  }
}
