package io.gossip.shareddata.replicated;

import static io.gossip.shareddata.replicated.Disks.keys;
import static io.gossip.shareddata.replicated.Disks.row;
import static io.gossip.shareddata.replicated.Disks.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.FileModes;
import io.gossip.shareddata.raft.store.Disk.SetAside;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SetAsideTest {
  @TempDir private Path directory;

  private List<Path> replaced() throws Exception {
    return Disks.list(directory).stream().filter(Files::isDirectory).toList();
  }

  @Test
  void replacedRowsRemainAsDataDirectories() throws Exception {
    SqliteDisk disk = Disks.open(directory);
    write(disk, row(1));
    write(disk, row(2), new SetAside(), row(3), new SetAside());
    write(disk, row(4));
    write(disk, new SetAside(), row(5));
    write(disk, row(6));
    disk.close().join();

    assertEquals(List.of(5L, 6L), keys(directory));
    assertEquals(
        List.of(List.of(1L, 2L), List.of(3L), List.of(4L)),
        replaced().stream().map(Disks::keys).toList());
    Path first = replaced().get(0);
    assertTrue(first.getFileName().toString().matches("replaced-\\d{8}T\\d{6}Z"), first.toString());
    FileModes.assertMode("rwx------", first);
  }

  private Path prepareSuccessor() throws Exception {
    SqliteDisk disk = Disks.open(directory);
    write(disk, row(1));
    disk.close().join();
    Path successor = DatabaseSwap.successor(directory.resolve(SqliteDisk.FILE));
    RaftDatabase.create(successor, List.of(row(2)));
    return successor;
  }

  @Test
  void aCrashBeforeTheMoveKeepsTheOldRows() throws Exception {
    Path successor = prepareSuccessor();
    Path draft = Files.createFile(directory.resolve("raft.db.next.1.new"));
    assertEquals(List.of(1L), keys(directory));
    assertFalse(Files.exists(draft));
    assertFalse(Files.exists(successor));
  }

  @Test
  void aCrashAfterTheMoveContinuesWithTheNewRows(@TempDir Path kept) throws Exception {
    prepareSuccessor();
    Files.write(PositionFile.of(directory.resolve(SqliteDisk.FILE)), new byte[0]);
    Files.move(directory.resolve(SqliteDisk.FILE), kept.resolve(SqliteDisk.FILE));
    assertEquals(List.of(2L), keys(directory));
    assertEquals(List.of(1L), keys(kept));
  }
}
