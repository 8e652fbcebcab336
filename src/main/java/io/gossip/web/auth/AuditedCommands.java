package io.gossip.web.auth;

import io.gossip.bus.FailureCode;
import io.gossip.config.input.JsonText;
import io.gossip.config.input.TextFile;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.BiFunction;

/** Runs a command with the JSON body of a request, and notes both for the audit log. */
public final class AuditedCommands {
  private AuditedCommands() {}

  private static JsonObject body(RoutingContext rc) {
    Buffer sent = RequestBodies.of(rc);
    if (sent.length() == 0) {
      return new JsonObject();
    }
    try {
      JsonObject body = JsonText.exactObject(TextFile.decode(sent.getBytes()));
      Audit.about(rc, body);
      return body;
    } catch (IllegalArgumentException e) {
      throw FailureCode.BAD_REQUEST.failure("the body must be a JSON object: " + e.getMessage());
    }
  }

  /** Runs a command of the peer, and notes its outcome for the audit log. */
  public static Future<JsonObject> act(
      RoutingContext rc, BiFunction<RoutingContext, JsonObject, Future<JsonObject>> command) {
    return run(rc, command).andThen(result -> Audit.result(rc, result));
  }

  public static Future<JsonObject> run(
      RoutingContext rc, BiFunction<RoutingContext, JsonObject, Future<JsonObject>> command) {
    try {
      return command.apply(rc, body(rc));
    } catch (ReplyException e) {
      return Future.failedFuture(e);
    }
  }
}
