package io.gossip.storage.sqlite;

import io.gossip.bus.internal.Disagreement;
import io.vertx.sqlclient.Tuple;
import java.util.Objects;

/** Periods in which a member's view differed, as rows. */
final class DisagreementRows {
  static final String SAVE =
      "insert into disagreements (name, since, until) values (?, ?, ?)"
          + " on conflict (name, since) do update set until = max(until, excluded.until)";

  static final String TOO_OLD = "delete from disagreements where until < ?";

  static final String TOO_MANY =
      "delete from disagreements where rowid in"
          + " (select rowid from disagreements order by until desc limit -1 offset ?)";

  /** The newest periods that overlap a given one, newest first. */
  static final String BETWEEN =
      "select * from disagreements where until > ? and since <= ?"
          + " order by since desc, name desc limit ?";

  private DisagreementRows() {}

  /** In the order of {@link #SAVE}. */
  static Tuple tuple(Disagreement each) {
    return Tuple.of(each.name(), each.since(), each.until());
  }

  static Disagreement disagreement(StoredRow row) {
    return new Disagreement(
        Objects.requireNonNull(row.text("name")),
        Objects.requireNonNull(row.number("since")),
        Objects.requireNonNull(row.number("until")));
  }
}
