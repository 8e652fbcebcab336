package io.gossip.storage.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileGuardTest {
  @TempDir Path folder;
  private final Text contents = new Text();
  private Path file;
  private Path log;
  private FileGuard guard;

  private interface Step {
    void run() throws IOException;
  }

  private final class Text implements FileGuard.Contents {
    Step duringCopy = () -> {};
    boolean closed;

    @Override
    public void copyTo(Path copy) throws IOException {
      Files.writeString(copy, "data");
      duringCopy.run();
    }

    @Override
    public void reopen() throws IOException {
      Files.createFile(log);
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  @BeforeEach
  void open() throws IOException {
    file = Files.writeString(folder.resolve("store"), "original");
    log = Files.writeString(folder.resolve("store-log"), "log");
    guard = new FileGuard(file, List.of("-log"), FileOwner.of(file), contents);
  }

  @AfterEach
  void close() throws IOException {
    guard.close();
  }

  @Test
  void leavesAnIntactStoreUnchanged() throws IOException {
    assertFalse(guard.restore());
    assertEquals("original", Files.readString(file));
  }

  @Test
  void aPlannedRewriteIsNotReportedAsARepair() throws IOException {
    guard.rewrite();
    assertEquals("data", Files.readString(file));
    assertEquals("", Files.readString(log));
    assertEquals("", guard.notice());
  }

  @Test
  void reportsTheLatestFailureUntilARepairSucceeds() throws IOException {
    Files.delete(file);
    assertRepairFails(new IOException("disk full"), "disk full");
    assertRepairFails(new IOException(), "java.io.IOException");
    assertRepairFails(new AccessDeniedException("x"), "java.nio.file.AccessDeniedException: x");

    contents.duringCopy = () -> {};
    assertTrue(guard.restore());
    assertEquals("data", Files.readString(file));
    assertEquals("", guard.problem());
    assertTrue(guard.notice().startsWith(file + " was deleted while"), guard.notice());
    assertFalse(guard.restore());
  }

  private void assertRepairFails(IOException failure, String reason) {
    contents.duringCopy =
        () -> {
          throw failure;
        };
    assertThrows(IOException.class, guard::restore);
    assertEquals(
        file + " was deleted, and the store cannot be written again: " + reason, guard.problem());
    assertFalse(Files.exists(folder.resolve("store.new")));
  }

  @Test
  @NeedsPosix("deleting or replacing an open file")
  void renewsALockThatIsDeletedDuringTheCopy() throws IOException {
    Path lock = folder.resolve("store.lock");
    contents.duringCopy = () -> Files.delete(lock);
    guard.rewrite();
    assertTrue(Files.exists(lock));
    assertEquals(Optional.empty(), guard.change());
  }

  @Test
  @NeedsPosix("deleting or replacing an open file")
  void renewsADeletedLockBeforeTheCopy() throws IOException {
    Path lock = folder.resolve("store.lock");
    Files.delete(lock);
    contents.duringCopy = () -> assertTrue(Files.exists(lock));
    assertTrue(guard.restore());
  }

  @Test
  void aClosedGuardWritesNothing() throws IOException {
    guard.close();
    Files.delete(file);
    assertTrue(contents.closed);
    assertFalse(guard.restore());
    assertThrows(ClosedChannelException.class, guard::rewrite);
    assertFalse(Files.exists(file));
  }
}
