package io.gossip;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The source files of the manual. */
public final class Manual {
  public static final Path ROOT = Path.of("src/main/asciidoc");
  public static final Path README = Path.of("README.md");

  private Manual() {}

  public static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files.filter(file -> file.toString().endsWith(".adoc")).sorted().toList();
    }
  }

  public static List<Path> pagesAndReadme() throws IOException {
    return Stream.concat(Stream.of(README), pages().stream()).toList();
  }

  /** The name of a page, such as {@code start} or {@code internals/wire}. */
  public static String name(Path page) {
    return ROOT.relativize(page).toString().replace(File.separatorChar, '/').replace(".adoc", "");
  }
}
