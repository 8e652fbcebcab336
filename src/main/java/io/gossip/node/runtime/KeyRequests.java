package io.gossip.node.runtime;

import io.gossip.bus.FailureCode;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.internal.KeysRequest;
import io.gossip.core.message.serf.KeyResponse;
import io.gossip.core.serf.KeyOperation;
import io.gossip.core.serf.KeyOutcome;
import io.gossip.core.serf.RotationRule;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Serves {@code gossip.keys}, and applies the {@link RotationRule} unless a request is forced. */
@NullMarked
final class KeyRequests {
  private final GossipNode node;

  KeyRequests(GossipNode node) {
    this.node = node;
  }

  Future<JsonObject> serve(KeysRequest request) {
    KeyOperation operation = KeyOperation.valueOf(request.operation().name());
    if (operation == KeyOperation.LIST) {
      return list()
          .compose(listed -> rule(listed.responses()).map(rule -> listingReply(listed, rule)));
    }
    Future<Void> allowed =
        operation.canLockOut() && !request.force()
            ? check(operation, request.key())
            : Future.succeededFuture();
    return allowed
        .compose(_ -> node.commands().keys(operation, request.key()))
        .map(KeyRequests::reply);
  }

  private Future<Void> check(KeyOperation operation, Bytes key) {
    return list()
        .compose(this::completed)
        .compose(
            rule -> {
              List<String> risks = rule.risks(operation, key);
              return risks.isEmpty()
                  ? Future.succeededFuture()
                  : Future.failedFuture(
                      FailureCode.CONFLICT.failure(
                          "This step could lock members out. "
                              + String.join(" ", risks)
                              + " The option force skips this check."));
            });
  }

  /** Lists the keys again if a member is silent, because a healthy cluster loses some packets. */
  private Future<RotationRule> completed(KeyOutcome first) {
    return rule(first.responses())
        .compose(
            rule ->
                rule.silent().isEmpty()
                    ? Future.succeededFuture(rule)
                    : list().compose(second -> rule(merged(first, second))));
  }

  private static Map<String, KeyResponse> merged(KeyOutcome first, KeyOutcome second) {
    Map<String, KeyResponse> responses = new HashMap<>(first.responses());
    responses.putAll(second.responses());
    return responses;
  }

  private Future<KeyOutcome> list() {
    return node.commands().keys(KeyOperation.LIST, Bytes.EMPTY);
  }

  private Future<RotationRule> rule(Map<String, KeyResponse> listing) {
    return node.call(running -> Future.succeededFuture(running.peer().replaced()))
        .compose(
            replaced ->
                node.members().map(list -> new RotationRule(list.members(), replaced, listing)));
  }

  private static JsonObject listingReply(KeyOutcome listed, RotationRule rule) {
    return reply(listed)
        .put("primary", new JsonObject(new TreeMap<String, Object>(rule.primaryKeys())))
        .put("warnings", new JsonArray(rule.warnings()));
  }

  private static JsonObject reply(KeyOutcome outcome) {
    return new KeysAnswer(outcome.members(), outcome.obeyed(), outcome.keys(), outcome.errors())
        .toJson();
  }
}
