package io.gossip.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.internal.Disagreement;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.storage.store.Batch;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedBatchTest {
  private final WriteQueue queue = new WriteQueue(2);

  @Test
  void fullQueueDropsTheRowsOfAFailedBatchBeforeNewerOnes() {
    add(1);
    Batch failed = queue.take(10);
    add(2);
    queue.putBack(failed);
    add(3);

    Batch next = queue.take(10);
    assertEquals(List.of(2L, 3L), next.notes().stream().map(HistoryNote::at).toList());
    assertEquals(List.of(2L, 3L), next.disagreements().stream().map(Disagreement::since).toList());
  }

  private void add(long at) {
    queue.add(new HistoryNote(at, HistoryNote.CONFLICT, List.of("b"), ""));
    queue.add(new Disagreement("b", at, at + 1));
  }
}
