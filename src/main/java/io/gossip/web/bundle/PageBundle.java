package io.gossip.web.bundle;

import io.gossip.web.http.Asset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A build step that bundles {@code src/main/page} into one script and one style sheet. Their URLs
 * contain a content digest, so browsers can cache them indefinitely.
 */
public final class PageBundle {
  private static final List<String> STYLES =
      List.of(
          "lib/pico.css",
          "style.css",
          "overview.css",
          "services.css",
          "machine.css",
          "actions.css",
          "demo.css");

  private final Path sources;
  private final Path folder;

  private PageBundle(Path sources, Path folder) {
    this.sources = sources;
    this.folder = folder;
  }

  /**
   * Writes the bundled page.
   *
   * @param args the source directory, and the output directory, which contains the libraries
   */
  public static void main(String[] args) throws IOException {
    new PageBundle(Path.of(args[0]), Path.of(args[1])).write();
  }

  private void write() throws IOException {
    String vue = address(Asset.VUE);
    Files.writeString(folder.resolve(Asset.ICON), text(Asset.ICON));
    Files.writeString(folder.resolve(Asset.SCRIPT), Bundle.of("app.js", "./" + vue, this::text));
    Files.writeString(
        folder.resolve(Asset.STYLE), String.join("\n", STYLES.stream().map(this::text).toList()));
    Files.writeString(
        folder.resolve(Asset.INDEX),
        text(Asset.INDEX)
            .replaceAll(" *<link rel=\"stylesheet\"[^>]*>\\n", "")
            .replace(Asset.VUE, vue)
            .replace("\"app.js\"", '"' + address(Asset.SCRIPT) + '"')
            .replace(
                "</head>",
                "  <link rel=\"stylesheet\" href=\"" + address(Asset.STYLE) + "\">\n  </head>"));
  }

  private String address(String file) throws IOException {
    return file + "?" + Asset.of(file, Files.readAllBytes(folder.resolve(file))).digest();
  }

  private String text(String file) {
    try {
      return Files.readString((file.startsWith("lib/") ? folder : sources).resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
