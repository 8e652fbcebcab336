package io.gossip.shareddata.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotsTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "199990, 200000",
    "199990, 200010",
    "350000, 650000",
    "8999999990, 9000000500"
  })
  void microRaftTakesNoSnapshotWithinARestoredLog(long snapshotIndex, long lastIndex) {
    int interval = Snapshots.fallbackEntries(snapshotIndex, lastIndex);
    assertThat(interval).isGreaterThanOrEqualTo(Snapshots.FALLBACK_ENTRIES);
    assertThat((long) interval).isGreaterThanOrEqualTo(2 * (lastIndex - snapshotIndex));
    assertThat(
            LongStream.rangeClosed(snapshotIndex + 1, lastIndex)
                .filter(index -> index % interval == 0))
        .isEmpty();
  }
}
