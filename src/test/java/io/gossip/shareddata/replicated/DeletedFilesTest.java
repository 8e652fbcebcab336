package io.gossip.shareddata.replicated;

import static io.gossip.shareddata.replicated.Disks.keys;
import static io.gossip.shareddata.replicated.Disks.row;
import static io.gossip.shareddata.replicated.Disks.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk.SetAside;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
@Timeout(60)
class DeletedFilesTest {
  @TempDir private Path folder;
  private Path directory;
  private SqliteDisk disk;

  @BeforeEach
  void open() throws IOException {
    directory = folder.resolve("data");
    disk = Disks.open(directory);
    write(disk, row(1));
    write(disk, row(2));
  }

  @AfterEach
  void close() {
    disk.close().join();
  }

  private List<Long> afterCrash() throws IOException {
    Path copy = Files.createTempDirectory(folder, "crash");
    for (Map.Entry<String, Bytes> file : Disks.files(directory).entrySet()) {
      Files.write(copy.resolve(file.getKey()), file.getValue().toArray());
    }
    return keys(copy);
  }

  private List<List<Long>> kept() throws IOException {
    return Disks.list(directory).stream().filter(Files::isDirectory).map(Disks::keys).toList();
  }

  /** Runs on the writing thread, so that no periodic check sees half of the change. */
  private void change(Callable<?> action) throws Exception {
    FutureTask<?> task = new FutureTask<>(action);
    disk.write(List.of(), error -> task.run());
    task.get();
  }

  private void replaceDirectory(Path other) throws Exception {
    change(
        () -> {
          Files.move(directory, folder.resolve("moved"));
          return Files.move(other, directory);
        });
  }

  private Path otherDirectory() throws IOException {
    SqliteDisk other = Disks.open(folder.resolve("other"));
    write(other, row(9, 50_000));
    other.close().join();
    return folder.resolve("other");
  }

  private void assertRefused(String cause) {
    CompletableFuture<String> error = new CompletableFuture<>();
    disk.write(List.of(row(3)), error::complete);
    assertTrue(String.valueOf(error.join()).contains(cause), error.join());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft.db",
        "raft.db-wal",
        "raft.db-position",
        "raft.db,raft.db-wal,raft.db-position,"
      })
  @NeedsPosix("deleting or replacing an open file")
  void writesSurviveADeletion(String names) throws Exception {
    assertEquals("", disk.notice());
    change(
        () -> {
          for (String name : names.split(",", -1)) {
            Files.delete(directory.resolve(name));
          }
          return null;
        });
    write(disk, row(3));
    assertEquals(List.of(1L, 2L, 3L), afterCrash());
    assertEquals(List.of(), kept());
    assertTrue(disk.notice().contains("was deleted"), disk.notice());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @NeedsPosix("deleting or replacing an open file")
  void anotherDatabaseIsKept(boolean withDirectory) throws Exception {
    if (withDirectory) {
      replaceDirectory(otherDirectory());
    } else {
      DatabaseSwap.move(otherDirectory().resolve("raft.db"), directory.resolve("raft.db"));
    }
    write(disk, row(3));
    assertEquals(List.of(1L, 2L, 3L), afterCrash());
    assertEquals(List.of(List.of(9L)), kept());
  }

  @Test
  @NeedsPosix("deleting or replacing an open file")
  void theDirectoryOfARunningNodeIsLeftAlone() throws Exception {
    Path other = otherDirectory();
    Map<String, Bytes> before = Disks.files(other);
    PositionFile lock = PositionFile.lock(other.resolve("raft.db"));
    try (lock) {
      replaceDirectory(other);
      assertRefused("in use by another node");
      assertRefused("data was saved in");
      assertEquals(before, Disks.files(directory));
      assertEquals(List.of(List.of(1L, 2L)), kept());
    }
    write(disk, row(3));
    assertEquals(List.of(1L, 2L, 3L), afterCrash());
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft.db", "raft.db-wal", "raft.db-position"})
  @EnabledOnOs(value = OS.WINDOWS, disabledReason = "only Windows keeps an open file at its path")
  void windowsRefusesADeletion(String name) throws Exception {
    assertThrows(IOException.class, () -> Files.delete(directory.resolve(name)));
    write(disk, row(3));
    assertEquals("", disk.notice());
  }

  @Test
  void anOverwrittenDatabaseAcknowledgesNothing() throws Exception {
    Files.write(
        directory.resolve("raft.db"), Files.readAllBytes(otherDirectory().resolve("raft.db")));
    assertRefused("overwritten");
    assertRefused("overwritten");
  }

  @Test
  void theNodesOwnChangesAreNotReported() {
    write(disk, row(3, 5_000_000));
    write(disk, new SetAside(), row(4));
    write(disk, row(5));
    assertEquals("", disk.notice());
  }
}
