package io.gossip.storage.file;

import io.gossip.config.input.SecretFile;
import io.gossip.config.input.TextFile;
import io.gossip.storage.store.HeldFile;
import io.gossip.storage.store.NotOurs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file of whole lines below a head line. A line that was only half written when the process or
 * the machine died is no line. Blocks.
 */
public final class LineFile {
  private final Path path;
  private final String head;
  private @Nullable FileChannel channel;

  /** Up to the end of the last line; all of it while nobody knows. */
  private long length = Long.MAX_VALUE;

  private boolean closed;

  private LineFile(Path path, String head) {
    this.path = path;
    this.head = head;
  }

  /**
   * Only looks at a file: returns if it has this head, is empty or not there yet.
   *
   * @throws NotOurs if it is anything else
   */
  public static void checkOurs(Path path, String head) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    if (!Files.isRegularFile(path)) {
      throw new NotOurs(path, Files.isDirectory(path) ? "a directory" : "not a regular file");
    }
    byte[] wanted = (head + "\n").getBytes(StandardCharsets.UTF_8);
    try (InputStream in = Files.newInputStream(path)) {
      byte[] found = in.readNBytes(wanted.length);
      if (found.length > 0 && !Arrays.equals(found, wanted)) {
        throw new NotOurs(path, "not a vertx-gossip store (unknown header)");
      }
    }
  }

  /** Opens a file that is ours, or makes one. */
  public static LineFile open(Path path, String head) throws IOException {
    LineFile file = new LineFile(path, head);
    if (!Files.exists(path) || Files.size(path) == 0) {
      file.replaceAll(List.of(head + "\n"));
    }
    file.openIfClosed();
    return file;
  }

  /** Reads all whole records below the head; what comes after the last of them is cut off. */
  public void read(Reader each) throws IOException {
    length = read(path, each);
    openIfClosed().truncate(length);
  }

  /**
   * Reads a file without changing it, one record at a time. A record is one line, unless an earlier
   * release wrote it with an indenting mapper.
   *
   * @return bytes up to the end of the last whole record
   */
  public static long read(Path path, Reader each) throws IOException {
    long whole = 0;
    long position = 0;
    StringBuilder record = new StringBuilder();
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    byte[] bytes = new byte[64 * 1024];
    try (InputStream in = Files.newInputStream(path)) {
      for (int read = in.read(bytes); read > 0; read = in.read(bytes)) {
        int start = 0;
        for (int i = 0; i < read; i++) {
          if (bytes[i] == '\n') {
            line.write(bytes, start, i - start);
            String text = line.toString(StandardCharsets.UTF_8);
            boolean complete = endsRecord(text, record.isEmpty());
            record.append(text);
            position += line.size() + 1;
            if (complete) {
              if (whole > 0) { // the first is the head
                each.read(record.toString());
              }
              whole = position;
              record.setLength(0);
            } else {
              record.append('\n');
            }
            line.reset();
            start = i + 1;
          }
        }
        line.write(bytes, start, read - start);
      }
    }
    return whole;
  }

  /**
   * Goes by indentation. If braces were counted, one damaged line would make all later records look
   * like an incomplete last one, which is discarded.
   */
  private static boolean endsRecord(String line, boolean first) {
    return first ? !line.strip().equals("{") : !line.startsWith(" ") && !line.startsWith("\t");
  }

  /** Takes one record. */
  public interface Reader {
    void read(String line) throws IOException;
  }

  /** Adds a line; when it returns, the line is on the disk. If it fails, nothing was added. */
  public void append(String line) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
    int size = bytes.remaining();
    FileChannel channel = openIfClosed();
    try {
      for (long at = length; bytes.hasRemaining(); at = length + bytes.position()) {
        channel.write(bytes, at);
      }
      channel.force(false);
      length += size;
    } catch (IOException e) {
      cutOff(channel, e);
      throw e;
    }
  }

  /** Writes the head and these lines to another, empty file, and flushes it. */
  void writeTo(Path copy, Stream<String> lines) throws IOException {
    Iterator<String> all = Stream.concat(Stream.of(head), lines).iterator();
    try (FileChannel out = FileChannel.open(copy, StandardOpenOption.WRITE)) {
      while (all.hasNext()) {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(all.next() + "\n");
        while (bytes.hasRemaining()) {
          out.write(bytes);
        }
      }
      out.force(true);
    }
  }

  /** Allows the file to be replaced. If that fails, the next write opens it again. */
  void unpin() throws IOException {
    if (HeldFile.PINNED) {
      closeChannel();
    }
  }

  /** Continues at the end of the file that is now at the path. */
  public void reopen() throws IOException {
    length = Long.MAX_VALUE;
    closeChannel();
    openIfClosed();
  }

  /** Whether the open file has another length than was written to it. */
  boolean overwritten() {
    try {
      return channel != null && channel.size() != length;
    } catch (IOException e) {
      return false; // The next write reopens the file or reports the error.
    }
  }

  Path path() {
    return path;
  }

  public void close() throws IOException {
    closed = true;
    closeChannel();
  }

  private void closeChannel() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }

  private void cutOff(FileChannel channel, IOException failure) {
    try {
      channel.truncate(length);
    } catch (IOException again) {
      failure.addSuppressed(again);
    }
  }

  private void replaceAll(Iterable<String> parts) throws IOException {
    Path fresh = path.resolveSibling(path.getFileName() + ".new");
    SecretFile.create(fresh);
    TextFile.replace(path, fresh, parts);
  }

  /**
   * Java closes the channel of a thread that is interrupted, and there may be no descriptor left
   * for a new one: whoever writes next tries again. What was half written by then is cut off.
   */
  private FileChannel openIfClosed() throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    if (channel == null || !channel.isOpen()) {
      channel = HeldFile.open(path, Set.of(StandardOpenOption.WRITE));
      channel.truncate(length);
      length = channel.size();
    }
    return channel;
  }
}
