package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A node's report that the cluster contains different sets of maps, locks and counters, of which
 * only an operator may choose one.
 *
 * @param reportedBy the member name of that node
 * @param data at least two, sorted by ID
 */
public record SharedDataConflict(String reportedBy, List<Data> data) {
  /** The state key that holds the report for as long as the conflict lasts. */
  public static final String KEY = StateEntry.CLUSTER + "data-conflict";

  /** The field of {@code gossip.stats} that holds the report. */
  public static final String FIELD = "dataConflict";

  /** The gauge that is 1 during a conflict. */
  public static final String GAUGE = "voting.conflict";

  /** How an operator resolves a conflict. */
  public static final String ADVICE =
      "Back up each set with 'gossip snapshot save FILE --local --web HOST:PORT' on one of its nodes, then choose one with 'gossip recover --keep ID'";

  /**
   * The data of one Raft group.
   *
   * @param id the data ID, with a suffix if another set has the same one
   * @param nodes the member names of its voters, and of other nodes that hold a copy
   * @param serving whether its group has a quorum
   * @param size the number of map entries and counters; -1 if no running node reports them
   * @param bytes the size of the map entries
   * @param lastWriteAt epoch milliseconds; 0 if unknown
   */
  public record Data(
      String id,
      List<String> nodes,
      boolean durable,
      boolean serving,
      long size,
      long bytes,
      long lastWriteAt) {
    public Data {
      nodes = List.copyOf(nodes);
    }

    private static Data ofJson(Object json) {
      Fields fields = Fields.of(json);
      return new Data(
          fields.text("id"),
          fields.array("nodes").stream().map(String::valueOf).toList(),
          fields.flag("durable"),
          fields.flag("serving"),
          fields.number("size"),
          fields.number("bytes"),
          fields.number("lastWriteAt"));
    }

    private JsonObject toJson() {
      return new JsonObject()
          .put("id", id)
          .put("nodes", new JsonArray(nodes))
          .put("durable", durable)
          .put("serving", serving)
          .put("size", size)
          .put("bytes", bytes)
          .put("lastWriteAt", lastWriteAt);
    }

    private String describe() {
      String items = size == 1 ? "entry or counter" : "entries and counters";
      return String.format(
          Locale.ROOT,
          "Data %s%s: %s, %s, %s, last write %s",
          id,
          nodes.isEmpty() ? "" : " on " + String.join(", ", nodes),
          durable ? "durable" : "in memory",
          serving ? "serving" : "no quorum",
          size < 0
              ? "size unknown"
              : String.format(Locale.ROOT, "%,d %s (%,d bytes)", size, items, bytes),
          lastWriteAt == 0
              ? "unknown"
              : Instant.ofEpochMilli(lastWriteAt).truncatedTo(ChronoUnit.SECONDS));
    }
  }

  public SharedDataConflict {
    data = List.copyOf(data);
  }

  /** Reads a report and ignores unknown fields. */
  public static SharedDataConflict ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new SharedDataConflict(
        fields.text("reportedBy"), fields.array("data").stream().map(Data::ofJson).toList());
  }

  /** The IDs that {@code gossip recover --keep} accepts. */
  public List<String> ids() {
    return data.stream().map(Data::id).toList();
  }

  /** Describes each set of data, without a final period. */
  public String description() {
    return data.stream().map(Data::describe).collect(Collectors.joining(". "))
        + (data.size() == 2 ? ". Both are intact" : ". All are intact");
  }

  /** The conflict and its remedy, for operators. */
  public String message() {
    return "The cluster contains conflicting maps, locks and counters. "
        + description()
        + ". "
        + ADVICE;
  }

  /** Adds this report, its problem and its gauge to a reply of {@code gossip.stats}. */
  public void addTo(JsonObject stats) {
    stats.put("problems", stats.getJsonArray("problems", new JsonArray()).copy().add(message()));
    stats.put(FIELD, toJson()).getJsonObject("gauges").put(GAUGE, 1);
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("reportedBy", reportedBy)
        .put("data", new JsonArray(data.stream().map(Data::toJson).toList()));
  }
}
