package io.gossip.storage.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Remembers which files were at some paths, because writes to an open file still succeed after it
 * was deleted or replaced. Keep the files open, or their keys can be reused. Without file keys,
 * only a missing file is noticed.
 *
 * <p>All methods block. None opens a file, which would release the process's locks on it.
 */
public final class FileKeys {
  private enum NoKey {
    MISSING,
    UNKNOWN
  }

  private final Map<Path, Object> keys = new LinkedHashMap<>();

  public FileKeys(List<Path> paths) {
    paths.forEach(path -> keys.put(path, key(path)));
  }

  /** Describes the first file that is no longer at its path. */
  public Optional<String> change() {
    for (Map.Entry<Path, Object> known : keys.entrySet()) {
      Object now = key(known.getKey());
      if (now == NoKey.MISSING) {
        return Optional.of(known.getKey() + " was deleted");
      }
      if (now != NoKey.UNKNOWN && !now.equals(known.getValue())) {
        return Optional.of(known.getKey() + " was replaced");
      }
    }
    return Optional.empty();
  }

  /** Whether the path has a file that is not known to be one of these. */
  public boolean isForeign(Path path) {
    Object now = key(path);
    return now instanceof NoKey ? Files.exists(path) : !keys.containsValue(now);
  }

  private static Object key(Path path) {
    try {
      return Objects.requireNonNullElse(
          Files.readAttributes(path, BasicFileAttributes.class).fileKey(), NoKey.UNKNOWN);
    } catch (AccessDeniedException e) {
      return NoKey.UNKNOWN;
    } catch (IOException e) {
      return NoKey.MISSING; // Includes a stale NFS handle, and a file in place of the directory.
    }
  }
}
