package io.gossip.storage.sqlite;

import io.gossip.bus.internal.AuditEntry;
import io.vertx.sqlclient.Tuple;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Audit entries as rows. */
final class AuditRows {
  static final String SAVE =
      "insert into audit (at, user, \"from\", via, action, about, outcome, status)"
          + " values (?, ?, ?, ?, ?, ?, ?, ?)";

  /**
   * Refused requests have their own limit, so that a flood of them neither fills the disk nor
   * evicts real actions.
   */
  static final String TRIM =
      "delete from audit where outcome = 'refused' and id <= (select id from audit"
          + " where outcome = 'refused' order by id desc limit 1 offset ?)";

  static final String TOO_OLD = "delete from audit where at < ?";

  /** Limits the other entries. */
  static final String TOO_MANY =
      "delete from audit where outcome <> 'refused' and id <= (select id from audit"
          + " where outcome <> 'refused' order by id desc limit 1 offset ?)";

  /** The newest entries of a period, newest first. */
  static final String BETWEEN =
      "select * from audit where at > ? and at <= ? order by at desc, id desc limit ?";

  private AuditRows() {}

  /** In the order of {@link #SAVE}. */
  static Tuple tuple(AuditEntry entry) {
    return Tuple.of(entry.at(), orNull(entry.user()), entry.from(), orNull(entry.via()))
        .addString(entry.action())
        .addString(orNull(entry.about()))
        .addString(entry.outcome())
        .addInteger(entry.status());
  }

  static AuditEntry entry(StoredRow row) {
    return new AuditEntry(
        number(row, "at"),
        text(row, "user"),
        text(row, "from"),
        text(row, "via"),
        text(row, "action"),
        text(row, "about"),
        text(row, "outcome"),
        (int) number(row, "status"));
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static long number(StoredRow row, String column) {
    return Objects.requireNonNull(row.number(column), column);
  }

  private static String text(StoredRow row, String column) {
    return Objects.requireNonNullElse(row.text(column), "");
  }
}
