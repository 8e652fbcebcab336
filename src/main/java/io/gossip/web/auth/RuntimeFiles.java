package io.gossip.web.auth;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes short-lived files that only this process's user can read. All methods block. */
@NullMarked
final class RuntimeFiles {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.OwnerToken");

  /**
   * The runtime directories of a systemd service and a login session, which are deleted with them.
   */
  private static final List<String> FOLDERS = List.of("RUNTIME_DIRECTORY", "XDG_RUNTIME_DIR");

  private final UnaryOperator<@Nullable String> environment;
  private final Path temporary;

  RuntimeFiles(UnaryOperator<@Nullable String> environment, Path temporary) {
    this.environment = environment;
    this.temporary = temporary;
  }

  /**
   * Writes a file with random digits between the prefix and the ending, and deletes this user's
   * other files of that pattern, which a crash has left.
   *
   * @return empty if no directory is writable
   */
  Optional<Path> replace(String prefix, String ending, String content) {
    return folders()
        .flatMap(folder -> written(folder, prefix, ending, content).stream())
        .findFirst();
  }

  static void delete(@Nullable Path file) {
    if (file == null) {
      return;
    }
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.debug("Cannot delete {}", file, e);
    }
  }

  private Stream<Path> folders() {
    List<Path> folders = new ArrayList<>();
    for (String variable : FOLDERS) {
      String value = environment.apply(variable);
      if (value != null && !value.isEmpty()) {
        folders.add(Path.of(value.split(File.pathSeparator, 2)[0]));
      }
    }
    folders.add(temporary);
    return folders.stream();
  }

  /**
   * The file must be new and has a random name, so that a planted file or symbolic link is never
   * used. Another user's directory is skipped, although root could write to it.
   */
  private Optional<Path> written(Path folder, String prefix, String ending, String content) {
    try {
      Path directory = folder.toAbsolutePath();
      Path made = Files.createTempFile(directory, prefix, ending); // mode 0600
      UserPrincipal owner = Files.getOwner(made);
      if (!folder.equals(temporary) && !Files.getOwner(folder).equals(owner)) {
        delete(made);
        return Optional.empty();
      }
      Files.writeString(made, content, WRITE, LinkOption.NOFOLLOW_LINKS);
      removeOlder(directory, made, prefix + "*" + ending, owner);
      return Optional.of(made);
    } catch (IOException e) {
      LOG.debug("Cannot write the owner token to {}", folder, e);
      return Optional.empty();
    }
  }

  /** An empty file is kept, because it is still being written. */
  private static void removeOlder(Path folder, Path made, String glob, UserPrincipal owner)
      throws IOException {
    try (DirectoryStream<Path> same = Files.newDirectoryStream(folder, glob)) {
      for (Path each : same) {
        try {
          if (!each.equals(made)
              && Files.getOwner(each, LinkOption.NOFOLLOW_LINKS).equals(owner)
              && Files.size(each) > 0) {
            delete(each);
          }
        } catch (NoSuchFileException e) {
          LOG.debug("Another peer has deleted {}", each);
        }
      }
    }
  }
}
