package io.gossip.bench;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What {@code bench cluster} measures.
 *
 * @param valueBytes the value sizes of the sequential puts and gets
 * @param throughputBytes the value size of the concurrent puts
 * @param inFlight the number of concurrent puts and event bus requests
 * @param rate the calls per second of each caller, or 0 to call as fast as calls complete
 * @param warmUpMillis the longest duration of the warm-up that all timed calls share
 * @param durationMillis the duration of each measurement of such calls
 * @param directory where durable systems store their data
 */
@NullMarked
public record ClusterPlan(
    Set<Row> rows,
    List<Integer> valueBytes,
    int throughputBytes,
    int inFlight,
    int rate,
    long warmUpMillis,
    long durationMillis,
    Path directory) {

  /** A group of measurements. */
  public enum Row {
    BUS,
    /** A part of {@link #BUS}. */
    REQUESTS,
    CALLS,
    PUT,
    GET,
    LOCK,
    THROUGHPUT,
    CLIENTS,
    REGISTER,
    KILL,
    OUTAGES;

    /**
     * Returns the row with this command line name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Row named(String name) {
      for (Row row : values()) {
        if (row.text().equals(name)) {
          return row;
        }
      }
      String all = Arrays.stream(values()).map(Row::text).collect(Collectors.joining(", "));
      throw new IllegalArgumentException("--rows must list only " + all + ", was \"" + name + "\"");
    }

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public ClusterPlan {
    rows = Set.copyOf(rows);
    valueBytes = valueBytes.stream().distinct().toList();
  }

  /** All rows with their default parameters. */
  public static ClusterPlan defaults() {
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));
    Set<Row> rows = EnumSet.complementOf(EnumSet.of(Row.REQUESTS));
    return new ClusterPlan(rows, List.of(10, 2_048), 1_024, 64, 0, 40_000, 4_000, directory);
  }

  boolean has(Row row) {
    return rows.contains(row);
  }

  /** Leaves out the rows that a system does not support. */
  ClusterPlan within(Set<Row> supported) {
    Set<Row> kept = rows.stream().filter(supported::contains).collect(Collectors.toSet());
    return new ClusterPlan(
        kept, valueBytes, throughputBytes, inFlight, rate, warmUpMillis, durationMillis, directory);
  }

  ClusterPlan in(Path other) {
    return new ClusterPlan(
        rows, valueBytes, throughputBytes, inFlight, rate, warmUpMillis, durationMillis, other);
  }

  JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("rows", new JsonArray(rows.stream().sorted().map(Row::text).toList()))
            .put("valueBytes", new JsonArray(valueBytes))
            .put("throughputBytes", throughputBytes)
            .put("inFlight", inFlight)
            .put("warmUpMillis", warmUpMillis)
            .put("durationMillis", durationMillis)
            .put("directory", directory.toString());
    return rate == 0 ? json : json.put("rate", rate);
  }

  static ClusterPlan of(JsonObject json) {
    return new ClusterPlan(
        json.getJsonArray("rows").stream()
            .map(name -> Row.named((String) name))
            .collect(Collectors.toSet()),
        json.getJsonArray("valueBytes").stream().map(Integer.class::cast).toList(),
        json.getInteger("throughputBytes"),
        json.getInteger("inFlight"),
        json.getInteger("rate", 0),
        json.getLong("warmUpMillis"),
        json.getLong("durationMillis"),
        Path.of(json.getString("directory")));
  }
}
