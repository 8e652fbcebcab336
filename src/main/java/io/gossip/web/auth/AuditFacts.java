package io.gossip.web.auth;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Operation;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.internal.KeyFingerprint;
import io.vertx.core.AsyncResult;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives the target of an action from its request, and the outcome from the peer's reply. */
final class AuditFacts {
  private static final Set<String> KEY_CHANGES = Set.of("keys/install", "keys/use", "keys/remove");
  private static final Set<Integer> KEY_BYTES = Set.of(16, 24, 32);

  private AuditFacts() {}

  static boolean hasTarget(String action) {
    return !targetField(action).isEmpty() || KEY_CHANGES.contains(action);
  }

  /** The target, or an empty string if the request names none. */
  static String target(String action, JsonObject request) {
    if (KEY_CHANGES.contains(action)) {
      return request.getValue("key") instanceof String key ? fingerprint(key) : "";
    }
    String field = targetField(action);
    Object value = field.isEmpty() ? "" : request.getValue(field);
    if (value instanceof JsonArray list) {
      return list.stream().map(UserJson::shown).collect(Collectors.joining(","));
    }
    return value instanceof String || value instanceof Number ? value.toString() : "";
  }

  /** The outcome of an action that reached the peer. */
  static String outcome(String action, AsyncResult<JsonObject> result) {
    if (result.failed()) {
      // After a timeout, the peer may still carry out the action.
      boolean timedOut =
          FailureCode.of(result.cause()).failureCode() == FailureCode.NO_ANSWER.code();
      return timedOut ? "unknown" : "failed";
    }
    JsonObject reply = result.result();
    if (KEY_CHANGES.contains(action)) {
      return share(reply.getInteger("obeyed", 0), reply.getInteger("members", 0));
    }
    return switch (action) {
      case "join" -> share(reply.getInteger("joined", 0), size(reply, "results"));
      case "everywhere" -> size(reply, "missing") == 0 ? "done" : "partial";
      default -> "done";
    };
  }

  private static String targetField(String action) {
    return Operation.ofAction(action).map(operation -> operation.route().auditField()).orElse("");
  }

  private static int size(JsonObject reply, String list) {
    return reply.getJsonArray(list, new JsonArray()).size();
  }

  private static String share(int succeeded, int all) {
    return succeeded >= all ? "done" : succeeded == 0 ? "failed" : "partial";
  }

  /** Anything but a valid key gets no fingerprint, because it could be a guessable password. */
  private static String fingerprint(String key) {
    try {
      byte[] bytes = Base64.getDecoder().decode(key.strip());
      return KEY_BYTES.contains(bytes.length) ? KeyFingerprint.of(Bytes.wrap(bytes)) : "";
    } catch (IllegalArgumentException e) {
      return "";
    }
  }
}
