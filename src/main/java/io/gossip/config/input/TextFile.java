package io.gossip.config.input;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Objects;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Reads and replaces text files. They are read as UTF-8, unless they have a byte-order mark. */
public final class TextFile {
  /** The maximum file size, which allows thousands of seeds, users or scenario lines. */
  public static final int MAX_BYTES = 4 << 20;

  private TextFile() {}

  /**
   * Reads a text file. Blocks.
   *
   * @throws IllegalArgumentException with the file name and the cause
   */
  public static String read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IllegalArgumentException("is larger than " + MAX_BYTES + " bytes");
      }
      return decode(bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + reason(file, e), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + " " + e.getMessage(), e);
    }
  }

  /**
   * Decodes text and removes its byte-order mark.
   *
   * @throws IllegalArgumentException if the bytes are not valid in their encoding
   */
  public static String decode(byte[] bytes) {
    try (Reader text = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
      return text.readAllAsString();
    } catch (IOException e) {
      throw new IllegalArgumentException("is not valid UTF-8; save the file as UTF-8", e);
    }
  }

  /**
   * Replaces a file atomically and durably.
   *
   * @param fresh a temporary file in the same directory; if it exists, its permissions are kept
   */
  public static void replace(Path file, Path fresh, String text) throws IOException {
    replace(file, fresh, List.of(text));
  }

  /**
   * Replaces a file atomically and durably, with only one part of the text in memory at a time.
   *
   * @param fresh a temporary file in the same directory; if it exists, its permissions are kept
   */
  public static void replace(Path file, Path fresh, Iterable<String> parts) throws IOException {
    try {
      write(fresh, parts);
      Files.move(fresh, file, ATOMIC_MOVE);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(fresh); // it may have filled the disk
      throw e;
    }
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      flushDirectory(folder);
    }
  }

  private static void write(Path fresh, Iterable<String> parts) throws IOException {
    try (FileChannel out = FileChannel.open(fresh, CREATE, WRITE, TRUNCATE_EXISTING)) {
      for (String part : parts) {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(part);
        while (bytes.hasRemaining()) {
          out.write(bytes);
        }
      }
      out.force(true);
    }
  }

  /**
   * Replaces a file atomically and keeps its owner, group and mode, or overwrites it in place if
   * this user cannot. A new file is accessible to its owner only. A symbolic link stays, and its
   * target is replaced.
   */
  public static void renew(Path file, String text) throws IOException {
    Path target = file.toAbsolutePath();
    boolean there = Files.exists(target);
    target = there ? target.toRealPath() : target;
    Path fresh;
    try {
      // A temporary file is accessible to its owner only.
      fresh = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".new");
    } catch (AccessDeniedException e) {
      if (!there) {
        throw e;
      }
      overwrite(target, text); // The file is writable, but its directory is not.
      return;
    }
    try {
      if (!there || copyAccess(target, fresh)) {
        replace(target, fresh, text);
      } else {
        overwrite(target, text);
      }
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  private static void overwrite(Path file, String text) throws IOException {
    Files.writeString(file, text, WRITE, TRUNCATE_EXISTING, SYNC);
  }

  /** Copies owner, group and mode. Returns false if this user may not assign the first two. */
  private static boolean copyAccess(Path old, Path fresh) throws IOException {
    PosixFileAttributeView from = Files.getFileAttributeView(old, PosixFileAttributeView.class);
    // Root may be writing in another user's directory, where the file could become a link.
    PosixFileAttributeView to =
        Files.getFileAttributeView(fresh, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    if (from == null || to == null) {
      return true; // not a POSIX file system
    }
    PosixFileAttributes before = from.readAttributes();
    PosixFileAttributes created = to.readAttributes();
    try {
      if (!before.group().equals(created.group())) {
        to.setGroup(before.group());
      }
      if (!before.permissions().equals(created.permissions())) {
        to.setPermissions(before.permissions());
      }
      if (!before.owner().equals(created.owner())) {
        to.setOwner(before.owner());
      }
      return true;
    } catch (FileSystemException e) {
      return false;
    }
  }

  /** Creates the directory of a file if it is missing, together with its parents. */
  public static void createDirectoryOf(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      flushDirectory(Objects.requireNonNullElse(directory.getParent(), directory));
    }
  }

  /** Makes a rename durable. Does nothing on Windows, which cannot open a directory. */
  public static void flushDirectory(Path folder) {
    try (FileChannel names = FileChannel.open(folder, READ)) {
      names.force(true);
    } catch (IOException e) {
      // The new file is in place; only a power cut right now could restore the old one.
    }
  }

  /** Describes an I/O error for users, without Java class names. */
  public static String reason(Path file, IOException problem) {
    if (problem instanceof NoSuchFileException) {
      return "no such file";
    }
    if (Files.isDirectory(file)) { // Windows reports this as denied access.
      return "it is a directory";
    }
    if (problem instanceof AccessDeniedException) {
      return "permission denied";
    }
    String message = problem.getMessage();
    return message == null ? problem.toString() : message;
  }
}
