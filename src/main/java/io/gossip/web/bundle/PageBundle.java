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
  public static final String INDEX = "index.html";
  public static final String SCRIPT = "page.js";
  public static final String STYLE = "page.css";
  public static final String ICON = "icon.svg";
  public static final String VUE = "lib/vue.js";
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
    String vue = address(VUE);
    Files.writeString(folder.resolve(ICON), text(ICON));
    Files.writeString(folder.resolve(SCRIPT), Bundle.of("app.js", "./" + vue, this::text));
    Files.writeString(
        folder.resolve(STYLE), String.join("\n", STYLES.stream().map(this::text).toList()));
    Files.writeString(
        folder.resolve(INDEX),
        text(INDEX)
            .replaceAll(" *<link rel=\"stylesheet\"[^>]*>\\n", "")
            .replace(VUE, vue)
            .replace("\"app.js\"", '"' + address(SCRIPT) + '"')
            .replace(
                "</head>",
                "  <link rel=\"stylesheet\" href=\"" + address(STYLE) + "\">\n  </head>"));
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
