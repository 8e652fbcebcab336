package io.gossip.cli.sim;

import io.gossip.cli.common.CommandFailed;
import io.gossip.config.input.TextFile;
import io.gossip.isolation.JsonFormat;
import io.gossip.sim.Outcome;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A report as one file that loads nothing: charts, figures, and how to repeat them. */
final class ReportPage {
  private static final Pattern PLACE = Pattern.compile("@\\{(\\w+)}");
  private static final String FOLDER = "/io/gossip/cli/sim/report/";
  private static final String ECHARTS = FOLDER + "echarts.js";

  private final Outcome outcome;
  private final JsonObject figures;
  private final String repeat;

  /**
   * @param figures the same outcome as a document
   * @param repeat the command line that repeats it
   */
  ReportPage(Outcome outcome, JsonObject figures, String repeat) {
    this.outcome = outcome;
    this.figures = figures;
    this.repeat = repeat;
  }

  /** Fails where no report can be written, before hours are spent on its figures. */
  static void mustBeWritable(Path file) throws CommandFailed {
    Path folder = file.toAbsolutePath().getParent();
    String problem = null;
    if (Files.isDirectory(file)) {
      problem = "it is a directory";
    } else if (folder != null && !Files.isDirectory(folder)) {
      problem = "no such directory: " + folder;
    } else if (!Files.isWritable(Files.exists(file) ? file : folder)) {
      problem = "permission denied";
    }
    if (problem != null) {
      throw new CommandFailed("--html: cannot write " + file + ": " + problem);
    }
  }

  /** A report that is there is replaced whole or not at all. */
  void write(Path file) throws CommandFailed {
    String page = page();
    try {
      if (!Files.exists(file)) {
        TextFile.replace(file, file.resolveSibling(file.getFileName() + ".new"), page);
      } else if (Files.isRegularFile(file)) {
        TextFile.renew(file, page);
      } else {
        Files.writeString(file, page); // a pipe or a device
      }
    } catch (IOException e) {
      throw new CommandFailed("--html: cannot write " + file + ": " + TextFile.reason(file, e), e);
    }
  }

  String page() throws CommandFailed {
    JsonObject scenario = figures.getJsonObject("scenario");
    Map<String, String> parts =
        Map.of(
            "title", escaped(scenario.getString("name")),
            "about", escaped(scenario.getString("about", "")),
            "rows", rows(),
            "repeat", escaped(repeat),
            "scenario", escaped(JsonFormat.indented(scenario)),
            "style", resource(FOLDER + "report.css"),
            // No data can end the element it stands in.
            "data", JsonFormat.text(figures).replace("<", "\\u003c"),
            "echarts", resource(ECHARTS),
            "script", resource(FOLDER + "report.js"));
    return PLACE
        .matcher(resource(FOLDER + "report.html"))
        .replaceAll(place -> Matcher.quoteReplacement(parts.get(place.group(1))));
  }

  private String rows() {
    StringBuilder html = new StringBuilder();
    for (List<String> row : OutcomeTable.of(outcome).rows()) {
      html.append("<tr><th scope=\"row\">")
          .append(escaped(row.get(0)))
          .append("</th><td>")
          .append(escaped(row.get(1)))
          .append("</td></tr>\n");
    }
    return html.toString();
  }

  private static String resource(String name) throws CommandFailed {
    try (InputStream in = ReportPage.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new CommandFailed(
            "--html: the vertx-gossip jar is incomplete; missing resource " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new CommandFailed("--html: cannot read " + name + " (" + e + ")", e);
    }
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }
}
