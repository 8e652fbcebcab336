package io.gossip.shareddata.replicated;

import static io.gossip.shareddata.replicated.Disks.row;
import static io.gossip.shareddata.replicated.Disks.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk.Delete;
import io.gossip.shareddata.raft.store.Disk.Put;
import io.gossip.shareddata.raft.store.Disk.Table;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts from the files that a crash leaves, with and without further damage. */
@Timeout(120)
class DamagedFilesTest {
  private static final String DB = "raft.db";
  private static final String WAL = "raft.db-wal";
  private static final String POSITION = "raft.db-position";
  private static final int HEADER = 32;
  private static final int FRAME = 24 + 4_096;
  private static final int SECTOR = 512;

  private final Random random = new Random(1);

  @TempDir private Path folder;

  /** The contents of a directory. */
  private record Image(Map<String, Bytes> files) {
    byte[] get(String name) {
      return files.get(name).toArray();
    }

    Image with(String name, byte[] content) {
      Image changed = without(name);
      changed.files.put(name, Bytes.wrap(content));
      return changed;
    }

    Image without(String name) {
      Map<String, Bytes> rest = new TreeMap<>(files);
      rest.remove(name);
      return new Image(rest);
    }

    Image flipped(String name, int offset) {
      byte[] content = get(name);
      content[offset] ^= (byte) (1 << (offset % 7));
      return with(name, content);
    }
  }

  private Image image(String directory) throws Exception {
    return new Image(Disks.files(folder.resolve(directory)));
  }

  /** Adds the rows in one transaction each, and returns the files as a killed process has them. */
  private Image killedAfter(String directory, int first, int last) throws Exception {
    SqliteDisk disk = Disks.open(folder.resolve(directory));
    try {
      for (int key = first; key <= last; key++) {
        write(disk, row(key));
      }
      return image(directory);
    } finally {
      disk.close().join();
    }
  }

  private Path install(Image image) throws Exception {
    Path directory = Files.createDirectories(folder.resolve("copy"));
    for (Path file : Disks.list(directory)) {
      Files.delete(file);
    }
    for (String name : image.files.keySet()) {
      Files.write(directory.resolve(name), image.get(name));
    }
    return directory;
  }

  private void assertStarts(Image image, int rows) throws Exception {
    assertEquals(LongStream.rangeClosed(1, rows).boxed().toList(), Disks.keys(install(image)));
  }

  private void assertRefused(Image image, String cause) throws Exception {
    Path directory = install(image);
    String message =
        assertThrows(IllegalStateException.class, () -> Disks.keys(directory)).getMessage();
    assertTrue(message.contains(" is damaged (") && message.contains(cause), message);
    assertEquals(image, image("copy"));
  }

  @Test
  @Slow
  void aFlippedBitAnywhereInTheLogIsRefused() throws Exception {
    Image killed = killedAfter("a", 1, 6);
    assertStarts(killed, 6);
    for (int offset = 0; offset < killed.get(WAL).length; offset++) {
      if (offset < HEADER || (offset - HEADER) % FRAME < 24 || offset % 1_000 == 0) {
        assertRefused(killed.flipped(WAL, offset), "");
      }
    }
  }

  @Test
  void aFlippedBitThatSqliteAcceptsInTheDatabaseIsRefused() throws Exception {
    killedAfter("a", 1, 3);
    Image closed = image("a");
    byte[] retyped = closed.get(DB);
    retyped[new String(retyped, StandardCharsets.ISO_8859_1).indexOf("log (key INTEGER") + 9] ^= 1;
    assertRefused(closed.with(DB, retyped), "wrong definition of table log");
    assertRefused(closed.flipped(DB, 18), "its header does not select the write-ahead log");
    assertRefused(closed.flipped(DB, 5 * 4_096 - 9), "wrong checksum in table position");
  }

  @Test
  void truncatedAndMissingFilesAreRefused() throws Exception {
    Image killed = killedAfter("a", 1, 6);
    byte[] log = killed.get(WAL);
    for (int length : List.of(0, 10, HEADER, HEADER + 2 * FRAME, log.length / 2, log.length - 1)) {
      assertRefused(killed.with(WAL, Arrays.copyOf(log, length)), " of 7 flushed transactions");
    }
    assertRefused(killed.without(WAL), "it holds 2 of 7 flushed transactions");
    assertRefused(killed.without(WAL).without(POSITION), "it was not closed");
    assertRefused(killed.without(DB), "it is empty or missing");
    assertRefused(killed.without(DB).without(WAL), "it is empty or missing");
    assertRefused(killed.with(DB, Arrays.copyOf(killed.get(DB), 4_096)), "");
  }

  @Test
  void filesFromDifferentTimesOrDirectoriesAreRefused() throws Exception {
    Image early = killedAfter("a", 1, 3);
    Image closedEarly = image("a");
    Image late = killedAfter("a", 4, 6);
    Image closed = image("a");
    Image other = killedAfter("b", 1, 9);

    assertRefused(late.with(DB, early.get(DB)), "its write-ahead log holds transactions 7 to 8");
    assertRefused(late.with(WAL, early.get(WAL)).without(POSITION), "it ends at transaction 6");
    assertRefused(late.with(WAL, other.get(WAL)), "it belongs to another database");
    assertRefused(closed.with(DB, closedEarly.get(DB)), "it holds 5 of 8 flushed transactions");
    assertRefused(closed.with(DB, image("b").get(DB)), "it is not the database");
  }

  @Test
  void aClosedDatabaseOpensAloneAndThePositionFileMayBeLost() throws Exception {
    Image killed = killedAfter("a", 1, 3);
    assertStarts(image("a").without(POSITION), 3);
    assertStarts(killed.without(POSITION), 3);
    assertStarts(killed.with(POSITION, new byte[0]), 3);
    assertStarts(killed.with(POSITION, new byte[Position.BYTES]), 3);
    assertStarts(killed.flipped(POSITION, 9), 3);
  }

  @Test
  void aFailedTransactionIsNotCompletedByClosing() throws Exception {
    SqliteDisk disk = Disks.open(folder.resolve("a"));
    write(disk, row(1));
    disk.write(List.of(row(2), new Delete(null, 0, 0)), error -> {});
    disk.close().join();
    assertStarts(image("a").without(POSITION), 1);
  }

  /** Writes as a version that has no position does. */
  @Test
  void aLogWithoutPositionsIsCheckedUpToItsLastTransaction() throws Exception {
    killedAfter("a", 1, 3);
    Image killed;
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("a").resolve(DB));
        Statement sql = connection.createStatement()) {
      sql.execute("PRAGMA locking_mode = EXCLUSIVE");
      sql.execute("DROP TABLE position");
      sql.execute("DELETE FROM log WHERE key = 3");
      sql.execute("DELETE FROM log WHERE key = 2");
      killed = image("a").without(POSITION);
    }
    assertStarts(killed, 1);
    int last = killed.get(WAL).length - FRAME;
    for (int frame = HEADER; frame < last; frame += FRAME) {
      assertRefused(killed.flipped(WAL, frame + 100), "the invalid frame at byte " + frame);
    }
    assertStarts(killed.flipped(WAL, last + 100), 2);

    install(killed);
    Image upgraded = killedAfter("copy", 2, 4);
    assertStarts(upgraded, 4);
    assertRefused(upgraded.without(WAL), "it holds 1 of 3 flushed transactions");
  }

  /** Each sector that differs is either old or new, as after a power cut before the flush. */
  private byte[] torn(byte[] before, byte[] after) {
    byte[] old = Arrays.copyOf(before, after.length);
    byte[] mixed = after.clone();
    double lost = Math.pow(random.nextDouble(), 3);
    for (int start = 0; start < mixed.length; start += SECTOR) {
      if (random.nextDouble() < lost) {
        System.arraycopy(old, start, mixed, start, Math.min(SECTOR, mixed.length - start));
      }
    }
    return mixed;
  }

  /** The crashes follow each other, so the log also holds the remains of earlier ones. */
  @Test
  @Slow
  void aPowerCutDuringATransactionIsNeverRefused() throws Exception {
    Image state = killedAfter("a", 1, 1);
    int rows = 1;
    for (int cut = 0; cut < 100; cut++) {
      SqliteDisk disk = Disks.open(install(state));
      write(disk, row(++rows));
      write(disk, row(++rows));
      Image before = image("copy");
      write(disk, row(rows + 1, random.nextInt(40_000)));
      byte[] complete = image("copy").get(WAL);
      disk.close().join();

      byte[] log = torn(before.get(WAL), complete);
      state = before.with(WAL, log);
      rows += Arrays.equals(log, complete) ? 1 : 0;
      assertStarts(state, rows);
    }
  }

  @Test
  @Slow
  void aPowerCutDuringACheckpointIsNeverRefused() throws Exception {
    Image killed = killedAfter("a", 1, 200);
    Path directory = install(killed);
    RaftDatabase.open(directory.resolve(DB)).close();
    byte[] merged = image("copy").get(DB);
    for (int cut = 0; cut < 20; cut++) {
      assertStarts(killed.with(DB, torn(killed.get(DB), merged)), 200);
    }
  }

  @Test
  void anOldCommitMarkInATornFrameIsNotTakenForACommit() throws Exception {
    SqliteDisk disk = Disks.open(folder.resolve("a"));
    write(disk, row(1));
    Image before = image("a");
    write(disk, row(2, 400_000));
    byte[] log = image("a").get(WAL);
    Image merged = before.with(DB, image("a").get(DB));
    disk.close().join();

    int frame = HEADER;
    while ((frame + 8) % SECTOR != 0) {
      frame += FRAME;
    }
    ByteBuffer.wrap(log).putInt(frame + 4, 5);
    assertStarts(merged.with(WAL, log), 1);
  }

  @Test
  void aDamagedRowLeavesTheLogUnmerged() throws Exception {
    SqliteDisk disk = Disks.open(folder.resolve("a"));
    write(disk, new Put(Table.METADATA, 1, Bytes.wrap(new byte[] {1, 'a'})));
    write(disk, row(1));
    write(disk, row(2));
    Image killed = image("a");
    disk.close().join();
    assertStarts(killed, 2);
    assertRefused(killed.flipped(DB, 2 * 4_096 - 1), "wrong checksum in row 1 of table metadata");
  }
}
