package io.gossip.bus.internal;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * A recording for replay: a member list and all subsequent events. Returned by {@code gossip.film}
 * in the format of {@code schema/film.json}. The dashboard can save and open it as a file.
 *
 * @param name the name of the recording peer; empty if unknown
 * @param from the start time in epoch milliseconds
 * @param until the end time in epoch milliseconds
 * @param run the run ID at the start of the recording
 * @param seq the sequence number of the last event before the recording
 * @param members the member list at {@code from}
 * @param events the events after {@code from} and up to {@code until}, oldest first
 * @param truncated whether earlier events were omitted because there were too many
 * @param disagreements the members whose views differed during the range, earliest first; empty
 *     without a store
 */
public record Film(
    String name,
    long from,
    long until,
    String run,
    long seq,
    List<Member> members,
    List<MemberEvent> events,
    boolean truncated,
    List<Disagreement> disagreements) {
  /** The version of the recording format. */
  public static final int VERSION = 1;

  /** The maximum number of events in a recording, about 3 MB of JSON. The newest are kept. */
  public static final int MAX_EVENTS = 5_000;

  /** The maximum number of disagreements in a recording. The newest are kept. */
  public static final int MAX_DISAGREEMENTS = 200;

  private static final String DISAGREEMENTS = "disagreements";

  public Film {
    members = List.copyOf(members);
    events = List.copyOf(events);
    disagreements = List.copyOf(disagreements);
  }

  /** Creates a recording without disagreements. */
  public Film(
      String name,
      long from,
      long until,
      String run,
      long seq,
      List<Member> members,
      List<MemberEvent> events,
      boolean truncated) {
    this(name, from, until, run, seq, members, events, truncated, List.of());
  }

  /** Decodes the output of {@link #toJson()}. */
  public static Film ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    List<MemberEvent> events = new ArrayList<>();
    JsonArray told = fields.array("events");
    for (int i = 0; i < told.size(); i++) {
      events.add(MemberJson.decodeEvent(Fields.object(told.getValue(i))));
    }
    List<Disagreement> disagreements = new ArrayList<>();
    JsonArray apart = json.getJsonArray(DISAGREEMENTS, new JsonArray());
    for (int i = 0; i < apart.size(); i++) {
      disagreements.add(Disagreement.ofJson(Fields.object(apart.getValue(i))));
    }
    return new Film(
        fields.has("name") ? fields.text("name") : "",
        fields.number("from"),
        fields.number("until"),
        fields.text("run"),
        fields.number("seq"),
        MemberJson.decode(fields.array("members")),
        events,
        fields.flag("truncated", false),
        disagreements);
  }

  public JsonObject toJson() {
    JsonObject list = MemberJson.encodeList(run, seq, members);
    return with(disagreements, toJson(name, from, until, list, events, truncated));
  }

  /** Adds the disagreements, if there are any, to the JSON of a recording. */
  public static JsonObject with(List<Disagreement> disagreements, JsonObject film) {
    JsonArray apart = new JsonArray();
    disagreements.forEach(each -> apart.add(each.toJson()));
    return apart.isEmpty() ? film : film.put(DISAGREEMENTS, apart);
  }

  /**
   * Builds a member list from the last event of each member.
   *
   * @param last one event per member, in the order received
   */
  public static List<Member> members(Collection<MemberEvent> last) {
    return last.stream()
        .filter(event -> event.type() != MemberEventType.REAP)
        .map(MemberEvent::member)
        .toList();
  }

  /**
   * Drops the oldest events so that the recording does not start between two events with the same
   * timestamp.
   *
   * @param newest at most {@link #MAX_EVENTS} + 1 events, oldest first; the extra event indicates
   *     that there are more
   */
  public static List<MemberEvent> cut(List<MemberEvent> newest) {
    if (newest.size() <= MAX_EVENTS) {
      return newest;
    }
    Deque<MemberEvent> kept = new ArrayDeque<>(newest);
    long gone = kept.removeFirst().at();
    while (!kept.isEmpty() && kept.peekFirst().at() == gone) {
      kept.removeFirst();
    }
    return List.copyOf(kept);
  }

  /**
   * Encodes a recording.
   *
   * @param name the name of the recording peer; empty if unknown
   * @param list the member list at {@code from}, with the fields {@code run}, {@code seq} and
   *     {@code members}
   * @param events the events after {@code from} and up to {@code until}, oldest first
   * @param truncated whether earlier events were omitted because there were too many
   */
  public static JsonObject toJson(
      String name,
      long from,
      long until,
      JsonObject list,
      List<MemberEvent> events,
      boolean truncated) {
    JsonArray array = new JsonArray();
    events.forEach(event -> array.add(MemberJson.encode(event)));
    JsonObject json = new JsonObject().put("film", VERSION);
    if (!name.isEmpty()) {
      json.put("name", name);
    }
    return json.put("from", from)
        .put("until", until)
        .mergeIn(list)
        .put("events", array)
        .put("truncated", truncated);
  }
}
