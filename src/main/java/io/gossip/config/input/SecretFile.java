package io.gossip.config.input;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps files that contain secrets accessible to their owner only. On a file system without POSIX
 * permissions, files inherit the access rules of their directory. All methods block.
 *
 * <p>An existing file is never opened, because closing it would release the process's locks on it.
 */
public final class SecretFile {
  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private SecretFile() {}

  /** Creates an empty file with mode 0600, unless the file exists. */
  public static void create(Path file) throws IOException {
    if (Files.exists(file)) {
      return;
    }
    if (Files.isSymbolicLink(file) && Files.notExists(file)) {
      create(file.resolveSibling(Files.readSymbolicLink(file)));
      return;
    }
    try {
      if (isPosix(file)) {
        Files.createFile(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      } else {
        Files.createFile(file);
      }
    } catch (FileAlreadyExistsException e) {
      // Created concurrently, which has the same result.
    }
  }

  /**
   * Removes all access of the group and of other users, if the file exists.
   *
   * @param warn is told when the permissions were changed, or could not be changed
   */
  public static void restrict(Path file, Consumer<String> warn) {
    restrict(file, mode -> !OWNER.containsAll(mode), warn);
  }

  /**
   * Like {@link #restrict(Path, Consumer)}, but only if all users have access. Use it for files
   * that an administrator provides, and may have shared with a group on purpose.
   */
  public static void restrictIfPublic(Path file, Consumer<String> warn) {
    restrict(file, mode -> mode.contains(OTHERS_READ) || mode.contains(OTHERS_WRITE), warn);
  }

  private static void restrict(
      Path file, Predicate<Set<PosixFilePermission>> tooOpen, Consumer<String> warn) {
    if (!Files.isRegularFile(file) || !isPosix(file)) {
      return;
    }
    try {
      Set<PosixFilePermission> before = Files.getPosixFilePermissions(file);
      if (!tooOpen.test(before)) {
        return;
      }
      Set<PosixFilePermission> after = new HashSet<>(before);
      after.retainAll(OWNER);
      Files.setPosixFilePermissions(file, after);
      warn.accept(
          tooOpen.test(Files.getPosixFilePermissions(file))
              ? failure(file, "the file system ignores permissions")
              : "Changed the permissions of %s from %s to %s, because it can contain secrets"
                  .formatted(
                      file,
                      PosixFilePermissions.toString(before),
                      PosixFilePermissions.toString(after)));
    } catch (IOException e) {
      warn.accept(failure(file, TextFile.reason(file, e)));
    }
  }

  private static String failure(Path file, String cause) {
    return "Cannot restrict %s to its owner (%s). It can contain secrets; make sure that other users cannot read it"
        .formatted(file, cause);
  }

  private static boolean isPosix(Path file) {
    return Files.getFileAttributeView(file, PosixFileAttributeView.class) != null;
  }
}
