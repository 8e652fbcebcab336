package io.gossip.web;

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
 * Makes a costly answer once for all who ask for the same before it is ready, and writes it only if
 * one of them is still there. Belongs to one event loop.
 */
final class SharedAnswers {
  private final Map<String, List<RoutingContext>> waiting = new HashMap<>();

  /** Answers this request, which is equal to another if their paths with parameters are. */
  void answer(RoutingContext rc, Supplier<Future<JsonObject>> making) {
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

  private static Future<JsonAnswer> written(
      RoutingContext rc, JsonObject json, List<RoutingContext> readers) {
    return readers.stream().allMatch(reader -> reader.response().closed())
        ? Future.failedFuture("all clients disconnected before the response was ready")
        : JsonAnswer.of(rc.vertx(), json);
  }
}
