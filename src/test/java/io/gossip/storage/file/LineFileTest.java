package io.gossip.storage.file;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LineFileTest {
  @TempDir Path folder;

  @Test
  void detectsAForeignWriteOnlyWhileOpen() throws IOException {
    Path path = folder.resolve("store");
    LineFile file = LineFile.open(path, "head");
    try {
      file.append("line");
      assertFalse(file.overwritten());
      Files.writeString(path, "other");
      assertTrue(file.overwritten());
    } finally {
      file.close();
    }
    assertFalse(file.overwritten());
    assertThrows(ClosedChannelException.class, () -> file.append("late"));
  }
}
