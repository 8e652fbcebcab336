package io.gossip.storage.sqlite;

import io.gossip.bus.internal.EvidenceJson;
import io.gossip.bus.internal.MemberJson;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.StoredJson;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Tuple;
import java.util.List;

/** Members and events as rows. A column is named like the JSON key of the contract. */
final class MemberRows {
  private static final List<String> TEXTS = List.of("name", "host", "state", "dialect", "version");
  private static final List<String> NUMBERS = List.of("port", "incarnation", "since", "away");

  private MemberRows() {}

  /** In the order of {@link SqliteStore}'s statement. */
  static Tuple ofPeer(PeerRow row) {
    JsonObject json = MemberJson.encode(row.member());
    return Tuple.of(json.getString("name"), json.getString("host"), json.getInteger("port"))
        .addString(json.getString("state"))
        .addLong(json.getLong("incarnation"))
        .addString(JsonFormat.text(json.getJsonObject("tags")))
        .addLong(json.getLong("since"))
        .addString(json.getString("dialect"))
        .addLong(json.getLong("away"))
        .addString(json.getString("version"))
        .addLong(row.at())
        .addLong(row.seen());
  }

  /** In the order of {@link SqliteStore}'s statement. */
  static Tuple ofEvent(MemberEvent event) {
    JsonObject json = MemberJson.encode(event.member());
    MemberCounts counts = event.counts();
    return Tuple.of(event.run(), event.seq(), event.at(), event.type().text())
        .addString(json.getString("name"))
        .addString(json.getString("host"))
        .addInteger(json.getInteger("port"))
        .addString(json.getString("state"))
        .addLong(json.getLong("incarnation"))
        .addString(JsonFormat.text(json.getJsonObject("tags")))
        .addLong(json.getLong("since"))
        .addInteger(event.member().self() ? 1 : 0)
        .addString(json.getString("dialect"))
        .addLong(json.getLong("away"))
        .addString(json.getString("version"))
        .addInteger(counts.alive())
        .addInteger(counts.suspect())
        .addInteger(counts.leaving())
        .addInteger(counts.left())
        .addInteger(counts.failed())
        .addString(event.reason())
        .addString(evidence(event.evidence()));
  }

  /** A remembered peer, never this one itself. */
  static Member peer(StoredRow row) {
    return MemberJson.decode(json(row).put("self", false));
  }

  static MemberEvent event(StoredRow row) {
    return new MemberEvent(
        row.text("run"),
        row.number("seq"),
        row.number("at"),
        MemberEventType.ofText(row.text("type")),
        MemberJson.decode(json(row).put("self", row.number("self") == 1)),
        new MemberCounts(
            row.number("alive").intValue(),
            row.number("suspect").intValue(),
            row.number("leaving").intValue(),
            row.number("left").intValue(),
            row.number("failed").intValue()),
        row.text("reason"),
        evidence(row.text("evidence")));
  }

  private static String evidence(Evidence evidence) {
    return evidence.equals(Evidence.NONE) ? null : JsonFormat.text(EvidenceJson.encode(evidence));
  }

  private static Evidence evidence(String json) {
    return json == null ? Evidence.NONE : EvidenceJson.decode(StoredJson.parse(json));
  }

  private static JsonObject json(StoredRow row) {
    JsonObject json = new JsonObject().put("tags", JsonFormat.object(row.text("tags")));
    TEXTS.forEach(column -> json.put(column, row.text(column)));
    NUMBERS.forEach(column -> json.put(column, row.number(column)));
    return json;
  }
}
