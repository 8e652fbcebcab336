package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.SnapshotRecord.LockRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@Slow
class FailedAssertsTest {
  @Test
  void anAssertOfTheMainCodeFailsTheTestEvenIfItsErrorIsCaught() {
    var holderWithoutToken = new LockRequest("lock", new Caller("a", 1, 1, 1), 0, 0);
    DataStateMachine state = new DataStateMachine(1, _ -> {});

    assertThatThrownBy(
            () -> watch(() -> state.load(List.of(holderWithoutToken.encode()).iterator())))
        .hasMessageContainingAll("seed 7: an assert has failed", "LockTable.add");
  }

  @Test
  void anAssertionThatATestCatchesDoesNot() {
    watch(() -> assertThat(1).isZero());
  }

  private static void watch(Runnable failing) {
    try (var _ = FailedAsserts.watch("seed 7")) {
      assertThat(CompletableFuture.runAsync(failing, Runnable::run)).isCompletedExceptionally();
    }
  }
}
