package io.gossip.bench;

import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TextRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns {@link Samples} into tables. The Benchmarks page defines its own tables in comments, so a
 * table can be rearranged without measuring again. "Running benchmarks" describes these comments.
 */
final class Tables {
  private static final Pattern TABLE =
      Pattern.compile(
          "(?m)^(?<comment>// bench (?<benchmark>[\\w-]+): (?<systems>.+)\\n)(\\..*\\n)?"
              + "(?<header>\\[.*\\n\\|===\\n(.+\\n)+\\n)(?<rows>(.+\\n)+?)(?=\\|===)");
  private static final Pattern ROW =
      Pattern.compile(
          "(?<comment>// (?<p99>p99 of )?(?<name>.+?)( / (?<divisor>\\d+))?\\n)?\\|(?<title>[^|\\n]+).*\\n");

  private Tables() {}

  /** All samples of a run, for the terminal. */
  static String text(Path results) throws IOException {
    Map<String, Map<String, Series>> samples = new Samples(results).read();
    List<String> systems =
        samples.values().stream().flatMap(row -> row.keySet().stream()).distinct().toList();
    TextRows table = new TextRows().add(line("median (range)", systems.stream()));
    samples.forEach(
        (name, row) ->
            table.add(
                line(
                    name,
                    systems.stream()
                        .map(system -> cell(sorted(row, system, 1)).replace("–", " to ")))));
    return table.text();
  }

  private static String[] line(String first, Stream<String> rest) {
    return Stream.concat(Stream.of(first), rest).toArray(String[]::new);
  }

  /** Returns the page with new captions and rows in the tables of one benchmark. */
  static String publish(String page, String benchmark, Path results) throws IOException {
    if (TABLE
        .matcher(page)
        .results()
        .noneMatch(table -> table.group().startsWith("// bench " + benchmark + ":"))) {
      throw new IllegalArgumentException("the page has no table of \"" + benchmark + "\"");
    }
    Path run = results.resolve("run.txt");
    if (!Files.exists(run)) {
      throw new IllegalArgumentException(results + " has no run that succeeded");
    }
    String caption = Files.readAllLines(run).get(0);
    if (caption.contains("-dirty")) {
      throw new IllegalArgumentException(results + " is from code that was not committed");
    }
    Map<String, Map<String, Series>> samples = new Samples(results).read();
    StringBuilder written = new StringBuilder();
    Matcher table = TABLE.matcher(page);
    while (table.find()) {
      if (table.group("benchmark").equals(benchmark)) {
        table.appendReplacement(
            written, "${comment}." + Matcher.quoteReplacement(caption) + "\n${header}");
        written.append(
            rows(table.group("rows"), List.of(table.group("systems").split(" ")), samples));
      }
    }
    return table.appendTail(written).toString();
  }

  private static String rows(
      String old, List<String> systems, Map<String, Map<String, Series>> samples) {
    StringBuilder written = new StringBuilder();
    Set<String> unmeasured = new TreeSet<>(systems);
    for (Matcher row = ROW.matcher(old); row.find(); ) {
      String title = row.group("title").strip();
      String name = Objects.requireNonNullElse(row.group("name"), title);
      int divisor = Integer.parseInt(Objects.requireNonNullElse(row.group("divisor"), "1"));
      Map<String, Series> bySystem = samples.get(name);
      if (bySystem == null) {
        throw new IllegalArgumentException("the run has no samples named \"" + name + "\"");
      }
      unmeasured.removeAll(bySystem.keySet());
      written
          .append(Objects.requireNonNullElse(row.group("comment"), ""))
          .append('|')
          .append(title);
      for (String system : systems) {
        List<Double> sorted = sorted(bySystem, system, divisor);
        boolean p99 = row.group("p99") != null && !sorted.isEmpty();
        written
            .append(" |")
            .append(cell(p99 ? List.of(sorted.get((99 * sorted.size() - 1) / 100)) : sorted));
      }
      written.append('\n');
    }
    if (!unmeasured.isEmpty()) {
      throw new IllegalArgumentException("the run has no samples of " + unmeasured);
    }
    return written.toString();
  }

  private static List<Double> sorted(Map<String, Series> row, String system, int divisor) {
    return row.getOrDefault(system, new Series()).sorted().stream()
        .map(value -> value / divisor)
        .toList();
  }

  /** The median and the range. Counts have no decimals. */
  private static String cell(List<Double> sorted) {
    int size = sorted.size();
    if (size == 0) {
      return "-";
    }
    double median = (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2;
    boolean whole =
        median == Math.rint(median) && sorted.stream().allMatch(value -> value == Math.rint(value));
    int decimals = whole || median >= 100 ? 0 : median >= 1 ? 1 : 2;
    String min = figure(sorted.get(0), decimals);
    String max = figure(sorted.get(size - 1), decimals);
    return min.equals(max) ? min : figure(median, decimals) + " (" + min + "–" + max + ")";
  }

  private static String figure(double value, int decimals) {
    return value == Samples.TIMEOUT ? "timeout" : Numbers.digits(value, decimals);
  }
}
