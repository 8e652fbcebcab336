package io.gossip;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source files of the manual. */
public final class Manual {
  public static final Path ROOT = Path.of("src/main/asciidoc");
  public static final Path README = Path.of("README.md");

  private static final Pattern LISTING = Pattern.compile("(?ms)^(----|```)\\w*$.*?^\\1$");

  private Manual() {}

  public static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files.filter(file -> file.toString().endsWith(".adoc")).sorted().toList();
    }
  }

  public static List<Path> pagesAndReadme() throws IOException {
    return Stream.concat(Stream.of(README), pages().stream()).toList();
  }

  /** The text of an AsciiDoc or Markdown file without its code blocks. */
  static String prose(Path page) throws IOException {
    return LISTING.matcher(Files.readString(page)).replaceAll("");
  }

  /** Only explicit anchors count, because GitHub and the build generate different ones. */
  static boolean hasAnchor(Path page, String anchor) throws IOException {
    String text = prose(page);
    return text.contains("[#" + anchor + "]") || text.contains("[[" + anchor + "]]");
  }

  /** The name of a page, such as {@code start} or {@code internals/wire}. */
  public static String name(Path page) {
    return ROOT.relativize(page).toString().replace(File.separatorChar, '/').replace(".adoc", "");
  }
}
