package io.gossip.shareddata.raft.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.data.DataCopy.Position;
import io.gossip.shareddata.raft.data.WriteHistory.Mark;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks the facts by which nodes decide whose copy of the data to keep. */
class DataSummaryTest {
  @Test
  void abridgedHistoryKeepsTheLatest32Groups() {
    assertEquals(originsFrom(190), originsKeptFor());
  }

  @Test
  void abridgedHistoryKeepsTheLastWritingGroupUpToEachOrigin() {
    List<Long> kept = originsKeptFor(5L, 30L, 75L);

    assertEquals(List.of(30L, 70L), kept.subList(0, 2));
    assertEquals(originsFrom(190), kept.subList(2, kept.size()));
  }

  @Test
  void abridgedHistoryStillContainsEveryOlderCopyThatItIsMeantFor() {
    DataSummary latest = summary(historyUpTo(500), 1);
    for (long origin = 1; origin <= 500; origin++) {
      WriteHistory abridged = latest.abridged(new TreeSet<>(List.of(origin))).history();
      assertTrue(abridged.contains(historyUpTo(origin)), "origin " + origin);
    }
  }

  @Test
  void copyWithEveryWriteIsAheadEvenIfItsClockIsBehind() {
    DataSummary complete = summary(historyUpTo(20), 1_000);
    DataSummary partial = summary(historyUpTo(10), 2_000);

    assertEquals(complete, complete.max(partial));
    assertEquals(complete, partial.max(complete));
  }

  @Test
  void laterWriteDecidesBetweenDivergedCopies() {
    DataSummary uncommitted = summary(WriteHistory.EMPTY.writing(new Mark(10, 9, 1_000)), 1_000);
    DataSummary replacement = summary(WriteHistory.EMPTY.writing(new Mark(10, 8, 2_000)), 2_000);

    assertEquals(replacement, uncommitted.max(replacement));
    assertEquals(replacement, replacement.max(uncommitted));
  }

  @Test
  void positionsAreOrderedByGroupThenByIndex() {
    assertTrue(new Position(1, 900).isBefore(new Position(2, 1)));
    assertTrue(new Position(2, 1).isBefore(new Position(2, 2)));
    assertFalse(new Position(2, 2).isBefore(new Position(2, 2)));
    assertFalse(new Position(2, 1).isBefore(new Position(1, 900)));
  }

  @Test
  void summaryAndPositionSurviveEncoding() {
    DataSummary summary = summary(historyUpTo(30), 1_000);
    Position position = new Position(4, 77);
    ByteWriter out = new ByteWriter();
    summary.write(out);
    position.write(out);

    ByteReader in = new ByteReader(out.done());
    assertEquals(summary, DataSummary.read(in));
    assertEquals(position, Position.read(in));
  }

  private static List<Long> originsKeptFor(Long... origins) {
    return historyUpTo(500).abridged(new TreeSet<>(List.of(origins))).reached().stream()
        .map(Mark::origin)
        .toList();
  }

  private static List<Long> originsFrom(long first) {
    return LongStream.iterate(first, each -> each <= 500, each -> each + 10).boxed().toList();
  }

  /** Only the groups with the origins 10, 20, 30 and so on have written. */
  private static WriteHistory historyUpTo(long lastOrigin) {
    WriteHistory history = WriteHistory.EMPTY;
    for (long origin = 10; origin <= lastOrigin; origin += 10) {
      history = history.writing(new Mark(origin, 3, origin + 1));
    }
    return history;
  }

  private static DataSummary summary(WriteHistory history, long lastWriteAt) {
    return new DataSummary(history, 2, 64, lastWriteAt, 17);
  }
}
