package io.gossip.storage.sqlite;

import io.gossip.isolation.JsonFormat;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.storage.store.StoredJson;
import io.vertx.core.json.JsonArray;
import io.vertx.sqlclient.Tuple;
import java.util.Objects;

/** History notes as rows. */
final class NoteRows {
  static final String SAVE =
      "insert into history_notes (at, type, names, text) values (?, ?, ?, ?) on conflict do nothing";

  static final String TOO_OLD = "delete from history_notes where at < ?";

  static final String TOO_MANY =
      "delete from history_notes where rowid in"
          + " (select rowid from history_notes order by at desc, rowid desc limit -1 offset ?)";

  /** The newest notes of a period, newest first. */
  static final String BETWEEN =
      "select * from history_notes where at > ? and at <= ? order by at desc, rowid desc limit ?";

  static final String WITHOUT_USER_EVENTS =
      BETWEEN.replace(" where ", " where type <> '" + HistoryNote.USER_EVENT + "' and ");

  private NoteRows() {}

  /** In the order of {@link #SAVE}. */
  static Tuple tuple(HistoryNote note) {
    return Tuple.of(
        note.at(), note.type(), JsonFormat.text(new JsonArray(note.names())), note.text());
  }

  static HistoryNote note(StoredRow row) {
    return new HistoryNote(
        Objects.requireNonNull(row.number("at")),
        Objects.requireNonNull(row.text("type")),
        StoredJson.parseArray(Objects.requireNonNull(row.text("names"))).stream()
            .map(String::valueOf)
            .toList(),
        Objects.requireNonNull(row.text("text")));
  }
}
