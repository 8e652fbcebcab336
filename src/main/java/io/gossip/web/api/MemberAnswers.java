package io.gossip.web.api;

import io.gossip.assembly.MemberCalls;
import io.gossip.assembly.ServicesEndpoint;
import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.Workers;
import io.gossip.member.Bytes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The responses of the members' {@link ServicesEndpoint} to one question.
 *
 * @param silent the members that are unreachable or too slow
 */
@NullMarked
record MemberAnswers(SortedMap<String, JsonObject> byMember, List<String> silent) {
  /** Only this many members are asked, so the cost does not grow with the cluster. */
  static final int MAX_ASKED = 100;

  private static final long TIMEOUT_MILLIS = 1_000;

  /**
   * Asks the first of the members. Never fails, and completes on the caller's context.
   *
   * @param calls null if the peer is simulated
   */
  static Future<MemberAnswers> ask(
      Vertx vertx, @Nullable MemberCalls calls, Collection<String> members, JsonObject request) {
    Bytes payload = JsonFormat.bytes(request);
    Map<String, Future<Bytes>> responses = new TreeMap<>();
    for (String member : members.stream().limit(MAX_ASKED).toList()) {
      responses.put(
          member,
          calls == null
              ? Future.failedFuture("this peer cannot call other members")
              : calls.call(member, ServicesEndpoint.ENDPOINT, payload, TIMEOUT_MILLIS));
    }
    // The calls complete on the peer's event loop, which must not parse their responses.
    Context caller = vertx.getOrCreateContext();
    Promise<MemberAnswers> result = Promise.promise();
    Future.join(List.copyOf(responses.values()))
        .onComplete(all -> Workers.COMPUTE.run(caller, () -> parse(responses)).onComplete(result));
    return result.future();
  }

  private static MemberAnswers parse(Map<String, Future<Bytes>> responses) {
    SortedMap<String, JsonObject> answers = new TreeMap<>();
    List<String> silent = new ArrayList<>();
    responses.forEach(
        (member, response) ->
            response
                .map(bytes -> JsonFormat.object(bytes))
                .onComplete(json -> answers.put(member, json), cause -> silent.add(member)));
    return new MemberAnswers(answers, silent);
  }

  JsonObject silentToJson() {
    return ServiceList.limited(silent, name -> name);
  }
}
