package io.gossip.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryHeard;
import io.gossip.isolation.Contexts;
import io.gossip.member.Dialect;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberState;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class GroupRequestTest {
  private static List<Member> members(int count) {
    MemberAddress address = MemberAddress.parse("127.0.0.1:7946");
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                new Member(
                    "m" + i,
                    address,
                    MemberState.ALIVE,
                    1,
                    Map.of(),
                    0,
                    false,
                    Dialect.SERF,
                    MemberDetails.NONE))
        .toList();
  }

  private static void assertRefused(int code, String text, Future<?> call) {
    var failure = assertThrows(NotDeliveredException.class, () -> call.await(10, SECONDS));
    assertEquals(code, failure.failureCode());
    assertTrue(failure.getMessage().contains(text), failure.getMessage());
  }

  @Test
  void atMost64RequestsAreInFlight() {
    Queue<Promise<String>> inFlight = new ArrayDeque<>();
    var all = GroupRequest.send(members(200), member -> Future.<String>future(inFlight::add));
    for (int left = 200; left > 0; left--) {
      assertEquals(Math.min(64, left), inFlight.size());
      assertFalse(all.isComplete());
      inFlight.remove().complete("done");
    }
    assertEquals(200, all.result().size());
  }

  @Test
  void theLargestGroupCanFailAtOnce() {
    var all = GroupRequest.send(members(20_000), Future::failedFuture);
    assertEquals(20_000, all.result().size());
    assertEquals("m19999", all.result().get("m19999").cause().getMessage());
  }

  @Test
  void waitsForALatePeerAndEndsOnTheCallersContext(Vertx vertx) throws Exception {
    LiveGroup group = GossipClient.create(vertx).group();
    Context caller = Contexts.detached(vertx);
    Promise<Context> ended = Promise.promise();
    caller.runOnContext(
        now -> {
          group
              .requestAll("load", JsonObject.of())
              .map(all -> Vertx.currentContext())
              .onComplete(ended);
          FakeGossip.create(vertx);
        });
    assertSame(caller, ended.future().await(10, SECONDS));
  }

  @Test
  void asksOnlyTheLiveMembersWithTheTag(Vertx vertx) throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("web-1", Map.of("role", "web"));
    fake.join("web-2", Map.of("role", "web"));
    fake.fail("web-2");
    fake.answer("web-1", "echo", QueryHeard::buffer);
    GossipClient client = GossipClient.create(vertx);
    Buffer body = Buffer.buffer("hello");
    var call = client.group("role", "web").requestAll("echo", body);
    body.appendString(", changed too late");
    assertEquals(Set.of("web-1"), call.await(10, SECONDS).keySet());
    assertEquals("hello", call.result().get("web-1").result().toString());
    assertEquals(Map.of(), client.group("role", "db").requestAll("echo", body).await(10, SECONDS));
  }

  @Test
  void failsInsteadOfSucceedingWithNothing(Vertx vertx) {
    LiveGroup group = GossipClient.create(vertx).group();
    assertRefused(503, "the members are unknown", group.requestAll("load", JsonObject.of(), 50));
    assertRefused(
        400,
        "timeoutMillis must be between 1 and 60000, was 0",
        group.requestAll("load", JsonObject.of(), 0));
    group.close();
    assertRefused(503, "the group is closed", group.requestAll("load", JsonObject.of(), 60_000));
  }
}
