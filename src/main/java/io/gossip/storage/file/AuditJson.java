package io.gossip.storage.file;

import io.gossip.bus.internal.AuditEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Encodes audit entries as lines of JSON, which earlier releases read as empty batches. */
public final class AuditJson {
  private static final String FIELD = "audit";
  private static final int ENTRIES_OF_LINE = 500;

  private AuditJson() {}

  static JsonObject encode(List<AuditEntry> entries) {
    JsonArray array = new JsonArray();
    entries.forEach(entry -> array.add(entry.toJson()));
    return new JsonObject().put(FIELD, array);
  }

  /** Splits the entries into lines that are short enough to be read quickly. */
  static Stream<JsonObject> lines(List<AuditEntry> entries) {
    return IntStream.iterate(0, at -> at < entries.size(), at -> at + ENTRIES_OF_LINE)
        .mapToObj(at -> entries.subList(at, Math.min(at + ENTRIES_OF_LINE, entries.size())))
        .map(AuditJson::encode);
  }

  /** Returns an empty list if the line has no audit entries. */
  public static List<AuditEntry> decode(JsonObject line) {
    return line.getJsonArray(FIELD, new JsonArray()).stream().map(AuditEntry::of).toList();
  }
}
