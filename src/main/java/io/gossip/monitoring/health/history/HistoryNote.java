package io.gossip.monitoring.health.history;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.Fields;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.PartitionJson;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.member.PartitionNews;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A history entry other than a member event.
 *
 * @param at epoch milliseconds
 * @param type one of the constants of this class
 * @param names the name of the user event, or the members concerned
 * @param text the start of a user event's payload, or a description; may be empty
 */
public record HistoryNote(long at, String type, List<String> names, String text) {
  public static final String USER_EVENT = "user-event";
  public static final String CONFLICT = "conflict";
  public static final String RECOVERY = "recovery";
  public static final String DATA_KEPT = "data-kept";
  public static final String DATA_CONFLICT = SharedDataEvent.CONFLICT;
  public static final String DATA_DISCARDED = SharedDataEvent.DISCARDED;
  public static final String PARTITION = "partition";
  public static final String PARTITION_ENDED = "partition-ended";

  /** The end of a time with two instances. The text is {@code NAME ran twice for MILLIS ms}. */
  public static final String SINGLETON_OVERLAP = "singleton-overlap";

  /** The prefix of the types that record a health finding: {@code finding.SEVERITY.CODE}. */
  public static final String FINDING = "finding.";

  /** A recording contains at most this many notes, the newest. */
  public static final int MAX_LISTED = 1_000;

  private static final String FIELD = "notes";
  private static final int PAYLOAD_CHARACTERS = 100;

  public HistoryNote {
    names = List.copyOf(names);
  }

  /** Turns what a peer publishes into notes. The note of an overlap can be repeated. */
  public static List<MessageConsumer<JsonObject>> listen(
      LocalBus bus, Addresses addresses, LongSupplier clock, Consumer<HistoryNote> notes) {
    return List.of(
        bus.listen(addresses.events(), json -> notes.accept(ofEvent(clock.getAsLong(), json))),
        bus.listen(addresses.conflict(), json -> notes.accept(ofConflict(clock.getAsLong(), json))),
        bus.listen(addresses.recovery(), json -> notes.accept(of(Recovery.ofJson(json)))),
        bus.listen(addresses.sharedData(), json -> notes.accept(of(SharedDataEvent.ofJson(json)))),
        bus.listen(addresses.state(), json -> OverlapNotes.in(json).forEach(notes)),
        bus.listen(addresses.partition(), json -> notes.accept(of(PartitionJson.decode(json)))));
  }

  public static HistoryNote of(PartitionNews news) {
    return new HistoryNote(
        news.at(), news.healed() ? PARTITION_ENDED : PARTITION, news.there(), "");
  }

  private static HistoryNote of(Recovery recovery) {
    String type = recovery.kept().isEmpty() ? RECOVERY : DATA_KEPT;
    return new HistoryNote(recovery.at(), type, List.of(recovery.member()), recovery.message());
  }

  private static HistoryNote of(SharedDataEvent event) {
    return new HistoryNote(event.at(), event.type(), List.of(), event.message());
  }

  private static HistoryNote ofEvent(long now, JsonObject json) {
    Fields fields = Fields.of(json);
    String payload = new String(fields.base64("payload").toArray(), StandardCharsets.UTF_8);
    if (payload.codePointCount(0, payload.length()) > PAYLOAD_CHARACTERS) {
      payload = payload.substring(0, payload.offsetByCodePoints(0, PAYLOAD_CHARACTERS)) + "…";
    }
    return new HistoryNote(now, USER_EVENT, List.of(fields.text("name")), payload);
  }

  private static HistoryNote ofConflict(long now, JsonObject json) {
    Fields fields = Fields.of(json);
    String text = "claimed by both " + fields.text("address") + " and " + fields.text("rival");
    return new HistoryNote(now, CONFLICT, List.of(fields.text("name")), text);
  }

  /** The notes of a recording or a stored batch. */
  public static List<HistoryNote> in(JsonObject parent) {
    return parent.getJsonArray(FIELD, new JsonArray()).stream()
        .map(each -> ofJson(Fields.object(each)))
        .toList();
  }

  /** Adds notes to a recording or a stored batch, unless there are none. */
  public static JsonObject addTo(JsonObject parent, List<HistoryNote> notes) {
    return notes.isEmpty()
        ? parent
        : parent.put(FIELD, new JsonArray(notes.stream().map(HistoryNote::toJson).toList()));
  }

  /** Decodes one entry of {@code notes}. */
  public static HistoryNote ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    return new HistoryNote(
        fields.number("at"),
        fields.text("type"),
        fields.array("names").stream().map(String::valueOf).toList(),
        fields.text("text"));
  }

  /** Reads a request to {@code gossip.history.note}. */
  public static HistoryNote ofRequest(Object body) {
    Fields.ofRequest(body, "at", "type", "names", "text");
    HistoryNote note = ofJson((JsonObject) body);
    if (!note.type.startsWith(FINDING)) {
      throw Fields.wrong("type", "a string that starts with " + FINDING, note.type);
    }
    return note;
  }

  public JsonObject toJson() {
    return new JsonObject()
        .put("at", at)
        .put("type", type)
        .put("names", new JsonArray(names))
        .put("text", text);
  }
}
