package io.gossip.shareddata.replicated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Replaces a closed database with a prepared one, and keeps the old one in a subdirectory. Moving
 * the old database is the commit point: {@link #resume} completes a replacement that was
 * interrupted after it, and abandons any other.
 */
final class DatabaseSwap {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("'replaced-'uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private DatabaseSwap() {}

  /** Where the next database is prepared. It must appear there complete. */
  static Path successor(Path file) {
    return file.resolveSibling(file.getFileName() + ".next");
  }

  /** Returns the directory that now holds the old database. */
  static Path perform(Path file, Instant now) throws IOException {
    Path kept = createKept(file, now);
    move(file, kept.resolve(file.getFileName()));
    SqliteDisk.flushEntry(file);
    move(successor(file), file);
    return kept;
  }

  /** Creates an empty subdirectory for a database that is no longer used. */
  static Path createKept(Path file, Instant now) throws IOException {
    Path kept = file.resolveSibling(NAME.format(now));
    for (int n = 2; Files.exists(kept, LinkOption.NOFOLLOW_LINKS); n++) {
      kept = file.resolveSibling(NAME.format(now) + "-" + n);
    }
    SqliteDisk.createDirectory(kept);
    return kept;
  }

  static void resume(Path file) throws IOException {
    if (Files.exists(file)) {
      Files.deleteIfExists(successor(file));
    } else if (Files.exists(successor(file))) {
      move(successor(file), file);
    }
  }

  static void move(Path source, Path target) throws IOException {
    SqliteDisk.flushEntry(Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
  }
}
