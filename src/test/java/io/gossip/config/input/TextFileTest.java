package io.gossip.config.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private static final String TEXT = "{\"owner\": \"Jürgen\"}\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void followsAndRemovesAByteOrderMark(String charset) {
    assertEquals(TEXT, TextFile.decode(("\ufeff" + TEXT).getBytes(Charset.forName(charset))));
    assertEquals("", TextFile.decode("\ufeff".getBytes(Charset.forName(charset))));
  }

  @ParameterizedTest
  @ValueSource(strings = {TEXT, "", "a"})
  void readsUtf8WithoutAMark(String text) {
    assertEquals(text, TextFile.decode(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void aLegacyEncodingIsRejected() {
    byte[] bytes = ("{\n" + TEXT).getBytes(StandardCharsets.ISO_8859_1);
    assertEquals(
        "is not valid UTF-8; save the file as UTF-8",
        assertThrows(IllegalArgumentException.class, () -> TextFile.decode(bytes)).getMessage());
  }

  @Test
  void anUnreadableFileIsReportedWithTheCause(@TempDir Path folder) throws Exception {
    assertEquals("cannot read " + folder + ": it is a directory", message(folder));
    Path none = folder.resolve("none");
    assertEquals("cannot read " + none + ": no such file", message(none));
    Path old = Files.write(folder.resolve("old"), new byte[] {'a', (byte) 0xfc});
    assertTrue(message(old).startsWith(old + " is not valid UTF-8"), message(old));
  }

  @Test
  void aHugeFileIsRejectedBeforeItIsReadCompletely(@TempDir Path folder) throws Exception {
    Path huge = folder.resolve("huge");
    try (RandomAccessFile file = new RandomAccessFile(huge.toFile(), "rw")) {
      file.setLength(3L << 30); // larger than any array
    }
    assertEquals(huge + " is larger than 4194304 bytes", message(huge));
  }

  @Test
  void aFailedWriteLeavesNoTemporaryFile(@TempDir Path folder) throws Exception {
    Path fresh = folder.resolve("store.new");
    Path full = Files.createDirectories(folder.resolve("store/full")).getParent();
    assertThrows(IOException.class, () -> TextFile.replace(full, fresh, TEXT));
    assertFalse(Files.exists(fresh));
  }

  private static String message(Path file) {
    return assertThrows(IllegalArgumentException.class, () -> TextFile.read(file)).getMessage();
  }
}
