package io.gossip.shareddata.raft.client;

import static io.gossip.shareddata.raft.model.Later.ignore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedCluster;
import io.gossip.shareddata.raft.SimulatedNodes;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RequestsTest {
  /** A sole voter answers itself before the next call is sent. */
  @Test
  void aCallThatIsAnsweredDuringAResendIsNotSentAgain() {
    Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      outcomes.add(requests.add(Operation.of(Kind.COUNT, "counter", Bytes.EMPTY), 0, 1_000));
    }
    List<Long> sent = new ArrayList<>();
    requests.advance(0, operation -> true);
    requests.retry(
        0,
        true,
        operation -> {
          sent.add(operation.caller().number());
          for (long number = 1; number <= 3; number++) {
            requests.answered(0, 1, number, Outcome.of(true, number));
          }
          return true;
        });
    assertEquals(List.of(1L), sent);
    assertTrue(outcomes.stream().allMatch(CompletableFuture::isDone));
  }

  @Test
  void onlyOvertakenCallsAndAFewProbesAreRetried() {
    Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
    for (int i = 0; i < 20; i++) {
      ignore(requests.add(SimulatedCluster.INCREMENT, 0, 10_000));
    }
    requests.advance(0, operation -> true);
    List<Long> sent = new ArrayList<>();
    Requests.Sender sender = operation -> sent.add(operation.caller().number());
    requests.retry(500, false, sender);
    assertEquals(List.of(1L, 2L, 3L, 4L), sent);
    sent.clear();
    requests.answered(550, 1, 7, Outcome.of(true));
    requests.retry(600, false, sender);
    assertEquals(List.of(5L, 6L), sent);
  }

  @Test
  void aCallThatOvertakesAWriteDoesNotEndItsWait() {
    Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
    ignore(requests.add(SimulatedCluster.INCREMENT, 100, 10_000));
    ignore(requests.add(Operation.of(Kind.COUNT, "counter", Bytes.EMPTY), 200, 10_000));
    requests.advance(200, operation -> true);

    requests.answered(6_000, 1, 2, Outcome.of(true));
    assertEquals(100, requests.waitingSince());

    requests.answered(7_000, 1, 1, Outcome.of(true));
    assertEquals(Long.MAX_VALUE, requests.waitingSince());
  }

  @Test
  void anEarlierReadHidesNoWaitingWrite() {
    Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
    ignore(requests.add(Operation.of(Kind.GET, "map", Bytes.EMPTY), 100, 10_000));
    ignore(requests.add(SimulatedCluster.INCREMENT, 200, 10_000));
    requests.advance(200, operation -> true);

    requests.answered(6_000, 1, 1, Outcome.of(true));

    assertEquals(200, requests.waitingSince());
  }

  @Test
  void answeredLockCallsHideNoWaitingWrite() {
    Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
    Operation lock = Operation.of(Kind.HOLDER, "lock", Bytes.EMPTY);
    ignore(requests.add(SimulatedCluster.INCREMENT, 100, 10_000));
    ignore(requests.add(lock, 200, 10_000));
    requests.advance(200, operation -> true);

    requests.answered(6_000, 1, 2, Outcome.of(true));
    assertEquals(100, requests.waitingSince());

    requests.answered(7_000, 1, 1, Outcome.of(true));
    assertEquals(Long.MAX_VALUE, requests.waitingSince());
  }

  /**
   * The probe after a timeout is not a lock call, and the application may never make another one.
   */
  @Test
  void anyAnswerEndsTheWaitOfALockCallThatHasTimedOut() {
    Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
    ignore(requests.add(Operation.of(Kind.HOLDER, "lock", Bytes.EMPTY), 0, 10_000));
    requests.expire(10_000, () -> "no answer");
    ignore(requests.add(SimulatedCluster.INCREMENT, 10_000, 10_000));
    requests.advance(10_000, operation -> true);
    assertEquals(0, requests.waitingSince());

    requests.answered(10_001, 1, 2, Outcome.of(true));

    assertEquals(Long.MAX_VALUE, requests.waitingSince());
  }
}
