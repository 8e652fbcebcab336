package io.gossip.storage.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileKeysTest {
  @Test
  void withoutFileKeysOnlyDeletionIsAChange(@TempDir Path folder) throws Exception {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
      Path file = Files.writeString(zip.getPath("/a"), "one");
      assertNull(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
      FileKeys keys = new FileKeys(List.of(file));
      Files.writeString(file, "one more");
      assertEquals(Optional.empty(), keys.change());
      assertTrue(keys.isForeign(file), "a file of unknown origin must be kept");
      Files.delete(file);
      assertEquals(Optional.of("/a was deleted"), keys.change());
    }
  }
}
