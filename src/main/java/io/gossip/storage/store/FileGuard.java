package io.gossip.storage.store;

import io.gossip.config.input.SecretFile;
import io.gossip.config.input.TextFile;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an open store at its path: if one of its files is deleted or replaced, it writes the store
 * there again. The caller must not write to the store during a call that changes files.
 */
public final class FileGuard {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");

  /** The data of a store, which stays readable without its path. All methods block. */
  public interface Contents {
    /** Writes everything to an empty file, and flushes it. */
    void copyTo(Path file) throws IOException;

    /** Closes a {@linkplain HeldFile#PINNED pinned} file until its next use. */
    default void unpin() throws IOException {}

    /** Continues with the copy, which is now at the store's path. */
    void reopen() throws IOException;

    /** Whether another program is known to have written into the open file. */
    default boolean overwritten() {
      return false;
    }

    void close() throws IOException;
  }

  private final Path path;
  private final List<String> logs;
  private final Contents contents;
  private volatile FileOwner owner;
  private volatile FileKeys keys;

  /** The change that has not been repaired yet. */
  private volatile Optional<String> pending = Optional.empty();

  private volatile String problem = "";
  private volatile Notice notice = Notice.NONE;
  private String kept = "";
  private boolean rescued;
  private boolean closed;

  /**
   * Takes over the owner and the contents. Blocks.
   *
   * @param logs the suffixes of the store's other files
   */
  public FileGuard(Path path, List<String> logs, FileOwner owner, Contents contents)
      throws IOException {
    this.path = path;
    this.logs = logs;
    this.owner = owner;
    this.contents = contents;
    this.keys = keysOf(path, logs);
  }

  private static FileKeys keysOf(Path path, List<String> logs) throws IOException {
    List<Path> files = new ArrayList<>(Aside.withEndings(target(path), logs));
    files.set(0, path);
    return new FileKeys(files);
  }

  /** Follows symbolic links, also to a file that was deleted. */
  private static Path target(Path path) throws IOException {
    if (!Files.isSymbolicLink(path)) {
      return path;
    }
    return Files.notExists(path)
        ? target(path.resolveSibling(Files.readSymbolicLink(path)))
        : path.toRealPath();
  }

  /** Why the store cannot be written again; empty if it is in place. */
  public String problem() {
    return problem;
  }

  /** Describes a recent repair; empty if there was none. */
  public String notice() {
    return notice.text();
  }

  /** Describes why the store is not in place, if so. Blocks. */
  public Optional<String> change() {
    return pending
        .or(keys::change)
        .or(owner::change)
        .or(
            () ->
                contents.overwritten() ? Optional.of(path + " was overwritten") : Optional.empty());
  }

  /**
   * Makes sure that the next start finds the store. Blocks.
   *
   * @return whether it had to be written again
   */
  public synchronized boolean restore() throws IOException {
    Optional<String> change = closed ? Optional.empty() : change();
    if (change.isEmpty()) {
      return false;
    }
    pending = change;
    try {
      rewrite();
    } catch (IOException e) {
      String failure =
          change.get() + ", and the store cannot be written again: " + reason(e) + kept;
      if (problem.isEmpty()) {
        LOG.warn(failure);
      }
      problem = failure;
      throw new IOException(failure, e);
    }
    return true;
  }

  /** The message of a file system error can be just a path. */
  private static String reason(IOException e) {
    return e instanceof FileSystemException || e.getMessage() == null
        ? e.toString()
        : e.getMessage();
  }

  /** Replaces the store's files with a copy of its contents. Blocks. */
  public synchronized void rewrite() throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    Path file = target(path);
    TextFile.createDirectoryOf(file);
    own(file);
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    copyTo(draft);
    try {
      pending = change(); // Copying can take seconds.
      contents.unpin();
      if (pending.isPresent()) {
        own(file);
        keepForeignFiles(file);
      }
      install(draft, file);
    } finally {
      Files.deleteIfExists(draft);
    }
    if (pending.isPresent()) {
      notice =
          new Notice(
              pending.get()
                  + " while the peer was running; wrote the store again with all its data"
                  + kept);
      LOG.warn(notice.text());
    }
    pending = Optional.empty();
    problem = "";
    kept = "";
    rescued = false;
  }

  private static Path directory(Path file) {
    return Objects.requireNonNullElse(file.getParent(), file);
  }

  /**
   * If another peer has the path, a copy beside it keeps the data from ending with this process.
   */
  private void own(Path file) throws IOException {
    try {
      owner = owner.renewed(file);
    } catch (FileTaken taken) {
      if (!rescued) {
        Path copy = Aside.unused(file, "rescued", logs);
        copyTo(copy);
        TextFile.flushDirectory(directory(file));
        kept += "; this peer's data was saved as " + copy.getFileName();
        rescued = true;
      }
      throw taken;
    }
  }

  private void copyTo(Path copy) throws IOException {
    Files.deleteIfExists(copy);
    SecretFile.create(copy);
    try {
      contents.copyTo(copy);
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(copy); // It may have filled the disk.
      throw e;
    }
  }

  private void keepForeignFiles(Path file) throws IOException {
    List<Path> found = Aside.withEndings(file, logs);
    List<Path> aside = Aside.withEndings(Aside.unused(file, "found", logs), logs);
    for (int i = 0; i < found.size(); i++) {
      Path each = found.get(i);
      if (keys.isForeign(each) || (contents.overwritten() && Files.exists(each))) {
        Files.move(each, aside.get(i));
        kept +=
            "; the other " + each.getFileName() + " was renamed to " + aside.get(i).getFileName();
      }
    }
  }

  /** The logs go last: after a crash, the old file needs them, and they do not harm its copy. */
  private void install(Path draft, Path file) throws IOException {
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    try {
      TextFile.flushDirectory(directory(file));
      for (String log : logs) {
        Files.deleteIfExists(file.resolveSibling(file.getFileName() + log));
      }
      contents.reopen();
    } finally {
      keys = keysOf(path, logs); // A retry must not take the copy for a foreign file.
    }
  }

  /** Closes the contents and releases the lock. Blocks. */
  public synchronized void close() throws IOException {
    closed = true;
    try {
      contents.close();
    } finally {
      owner.release();
    }
  }
}
