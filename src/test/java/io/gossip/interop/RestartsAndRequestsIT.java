package io.gossip.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.FailureCode;
import io.gossip.harness.Poll;
import io.gossip.member.MemberEvent;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restart events and requests to all members, among real Serf agents that support neither. */
@Timeout(180)
@SuppressWarnings("try") // an interrupted test has failed anyway
class RestartsAndRequestsIT {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 50);

  @ParameterizedTest
  @EnumSource
  void aPeerThatRejoinsThroughAnAgentIsReportedAsRestarted(Secrecy secrecy) throws Exception {
    try (Pool pool = Pool.ofSix("restarts", secrecy)) {
      pool.killOurs("ours-3");
      pool.startOurs("ours-3", pool.theirs("serf-2").address());
      POLL.untilEqual(
          "the restart",
          List.of("ours-3"),
          () ->
              pool.events("ours-1").stream()
                  .filter(MemberEvent::restarted)
                  .map(event -> event.member().name())
                  .toList());
      pool.awaitEverywhere(60, pool.allAlive());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRequestToAllDoesNotWaitForAgents(Secrecy secrecy) throws Exception {
    try (Pool pool = Pool.ofSix("request-all", secrecy)) {
      for (String name : List.of("ours-1", "ours-2", "ours-3")) {
        pool.client(name).onRequest("echo", Future::succeededFuture);
      }
      var results =
          pool.client("ours-1")
              .group()
              .requestAll("echo", JsonObject.of(), 60_000)
              .await(20, TimeUnit.SECONDS);
      assertEquals(
          List.of(200, 200, 200, 409, 409, 409),
          results.values().stream()
              .map(
                  result -> result.succeeded() ? 200 : FailureCode.of(result.cause()).failureCode())
              .toList());
      SerfLogs.assertQuiet(pool);
    }
  }
}
