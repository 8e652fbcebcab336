package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.FailureCode;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Addresses;
import io.gossip.member.MemberState;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Other members' own reports about a member. */
@Timeout(90)
class WhyOthersTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void eachMemberReportsItsOwnObservations() throws Exception {
    List<GossipVerticle> group = peers.group("one", "two", "three", "four");
    List<Object> asked = new CopyOnWriteArrayList<>();
    peers
        .vertx()
        .eventBus()
        .addInboundInterceptor(
            delivery -> {
              if (delivery.message().address().contains(".queries.")) {
                asked.add(delivery.message().address());
              }
              delivery.next();
            });
    for (String name : List.of("one", "two", "three")) {
      peers.awaitState(name, 30, "four", MemberState.ALIVE);
    }
    assertEquals(Map.of("two", "alive", "three", "alive"), states(told("four")));
    group.get(3).node().close().await(10, TimeUnit.SECONDS);
    for (String name : List.of("one", "two", "three")) {
      peers.awaitState(name, 30, "four", MemberState.DEAD);
    }
    List<JsonObject> answers = told("four");
    assertEquals(Map.of("two", "failed", "three", "failed"), states(answers));
    for (JsonObject answer : answers) {
      assertTrue(answer.getString("reason").length() > 3, answer.encode());
      assertTrue(answer.getJsonObject("evidence").containsKey("by"), answer.encode());
    }
    assertEquals(List.of(), asked, "applications hear nothing of it");
  }

  @Test
  void aLonePeerGetsNoReportsAndAnUnknownMemberIsRejected() throws Exception {
    peers.start("one");
    assertEquals(List.of(), told("one"));
    ExecutionException failed = assertThrows(ExecutionException.class, () -> told("nobody"));
    assertEquals(FailureCode.NOT_FOUND.code(), ((ReplyException) failed.getCause()).failureCode());
  }

  private static Map<String, String> states(List<JsonObject> answers) {
    return answers.stream()
        .collect(Collectors.toMap(each -> each.getString("from"), each -> each.getString("state")));
  }

  /** A packet may be lost on a busy machine, so silent members are asked again. */
  private List<JsonObject> told(String name) throws Exception {
    JsonObject answer = ask(name);
    for (int i = 0; i < 10 && !answer.getJsonArray("silent").isEmpty(); i++) {
      answer = ask(name);
    }
    assertTrue(answer.getJsonArray("silent").isEmpty(), answer.encode());
    List<JsonObject> answers = new ArrayList<>();
    answer.getJsonArray("answers").forEach(each -> answers.add((JsonObject) each));
    return answers;
  }

  private JsonObject ask(String name) throws Exception {
    JsonObject request = new JsonObject().put("name", name);
    Schemas.assertValid("why-others-request", request);
    JsonObject answer =
        peers
            .vertx()
            .eventBus()
            .<JsonObject>request(new Addresses("one").whyOthers(), request)
            .map(reply -> reply.body())
            .toCompletionStage()
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
    Schemas.assertValid("why-others", answer);
    return answer;
  }
}
