package io.gossip.shareddata.raft.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.sim.VirtualTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LockClientTest {
  private final VirtualTime time = new VirtualTime(0);
  private final Requests requests = new Requests("a", SimulatedNodes.LIMITS, 0);
  private final DataStateMachine state = new DataStateMachine(1, granted -> {});
  private final Deque<Operation> inTransit = new ArrayDeque<>();
  private final LockClient locks = new LockClient(new Timers(), this::ask, requests);
  private long index;

  @Test
  void aRequestThatArrivesAfterItsWithdrawalLeavesNoLockBehind() {
    // While this earlier call is open, the leader accepts every later number.
    CompletableFuture<Outcome> earlier = ask(Operation.of(Kind.ADD, "c", Bytes.EMPTY), 60_000);
    CompletableFuture<Held> lock = locks.lock("job", 1_000);
    time.run(6_000);
    requests.expire(time.now(), () -> "no leader");
    assertTrue(lock.isCompletedExceptionally());

    while (!inTransit.isEmpty()) {
      deliver(inTransit.removeLast());
    }
    assertTrue(earlier.isDone());
    for (int round = 0; round < 3; round++) {
      time.run(1_000);
      while (!inTransit.isEmpty()) {
        deliver(inTransit.remove());
      }
    }

    assertEquals(List.of(), state.held().toList());
    time.run(10_000);
    assertTrue(requests.isEmpty(), "the withdrawal must end");
  }

  private CompletableFuture<Outcome> ask(Operation operation, long timeoutMillis) {
    CompletableFuture<Outcome> outcome = requests.add(operation, time.now(), timeoutMillis);
    requests.advance(time.now(), inTransit::add);
    return outcome;
  }

  private void deliver(Operation operation) {
    Outcome outcome = state.apply(++index, operation);
    requests.answered(time.now(), operation.caller().life(), operation.caller().number(), outcome);
  }

  /** A lock client uses only the clock and the timers of its host. */
  private final class Timers implements Host {
    @Override
    public long now() {
      return time.now();
    }

    @Override
    public long time() {
      return time.now();
    }

    @Override
    public void after(long millis, Runnable task) {
      time.after(millis, task);
    }

    @Override
    public String self() {
      return "a";
    }

    @Override
    public List<String> nodes() {
      return List.of(self());
    }

    @Override
    public boolean ended(String node) {
      return false;
    }

    @Override
    public void send(String node, ByteWriter message) {}

    @Override
    public void announce(Bytes view) {}

    @Override
    public Random random() {
      return new Random(0);
    }
  }
}
