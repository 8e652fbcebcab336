package io.gossip.storage.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** Moves a file that cannot be used out of the way, under a dated name that nobody has yet. */
public final class Aside {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

  private Aside() {}

  /**
   * Moves a file and those beside it that belong to it, so that they can still be opened together.
   *
   * @param endings of the names of those that belong to it
   * @return its new place
   */
  public static Path set(Path file, List<String> endings) throws IOException {
    Path aside = unused(file, "damaged", endings);
    Files.move(file, aside);
    for (String ending : endings) {
      Path from = file.resolveSibling(file.getFileName() + ending);
      if (Files.exists(from)) {
        Files.move(from, aside.resolveSibling(aside.getFileName() + ending));
      }
    }
    return aside;
  }

  /** Returns a dated name beside the file that is free, also with each of the endings. */
  static Path unused(Path file, String label, List<String> endings) {
    String name = file.getFileName() + "." + label + "-" + LocalDateTime.now().format(STAMP);
    Path aside = file.resolveSibling(name);
    for (int next = 2; withEndings(aside, endings).stream().anyMatch(Files::exists); next++) {
      aside = file.resolveSibling(name + "-" + next);
    }
    return aside;
  }

  /** The file, followed by those that belong to it. */
  static List<Path> withEndings(Path file, List<String> endings) {
    return Stream.concat(Stream.of(""), endings.stream())
        .map(ending -> file.resolveSibling(file.getFileName() + ending))
        .toList();
  }
}
