package io.gossip.storage.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.harness.Processes;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

public class FileOwnerTest {
  @TempDir Path folder;

  @Test
  void aFileHasOneOwnerWithinAProcess() throws Exception {
    Path file = folder.resolve("gossip.db");
    FileOwner first = FileOwner.of(file);
    FileTaken taken = assertThrows(FileTaken.class, () -> FileOwner.of(file));
    assertTrue(taken.getMessage().contains(file.toString()), taken.getMessage());
    first.release();
    FileOwner.of(file).release();
  }

  @Test
  @Timeout(30)
  void anOwnerThatIsKilledOwnsNothing() throws Exception {
    Path file = folder.resolve("gossip.db");
    Process other = ownedByAnother(file);
    try {
      assertThrows(FileTaken.class, () -> FileOwner.of(file));
    } finally {
      Processes.kill(other, 10);
    }
    FileOwner.of(file).release();
  }

  @Test
  @Timeout(30)
  void aRefusalWithinTheProcessKeepsOtherProcessesOut() throws Exception {
    Path file = folder.resolve("gossip.db");
    FileOwner owner = FileOwner.of(file);
    assertThrows(FileTaken.class, () -> FileOwner.of(file));
    assertTrue(isOwned(file));
    owner.release();
    owner.release();
    assertFalse(isOwned(file));
  }

  /** Whether another process is refused. */
  public static boolean isOwned(Path file) throws Exception {
    Process other = start(file);
    try (BufferedReader said = other.inputReader()) {
      return !"owned".equals(said.readLine());
    } finally {
      Processes.kill(other, 10);
    }
  }

  private static Process start(Path file) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = String.join(File.pathSeparator, "target/classes", "target/test-classes");
    return Processes.start(
        new ProcessBuilder(java, "-cp", classes, Holder.class.getName(), file.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD));
  }

  /** Another process that owns the file when this returns. */
  public static Process ownedByAnother(Path file) throws IOException {
    Process process = start(file);
    try {
      BufferedReader said = process.inputReader();
      assertEquals("owned", said.readLine());
      return process;
    } catch (Throwable e) {
      process.destroyForcibly();
      throw e;
    }
  }

  /** Owns a file until it is killed, or until whoever started it is gone. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] arguments) throws IOException {
      FileOwner.of(Path.of(arguments[0]));
      System.out.println("owned");
      while (System.in.read() >= 0) {
        // Its input ends with its parent.
      }
    }
  }
}
