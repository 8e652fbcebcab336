package io.gossip.storage.sqlite;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** One row of the store. Throws {@link IllegalStateException} where a column holds another type. */
final class StoredRow {
  private final ResultSet rows;

  /**
   * The row at which these stand.
   *
   * @param rows moved on by their owner
   */
  StoredRow(ResultSet rows) {
    this.rows = rows;
  }

  /** {@code null} where there is none. */
  @Nullable String text(String column) {
    return value(column, String.class);
  }

  /** {@code null} where there is none. */
  @Nullable Long number(String column) {
    Number number = value(column, Number.class);
    return number == null ? null : number.longValue();
  }

  /** Empty where there is none, also in a file of an earlier version that is only read. */
  String later(String column) {
    try {
      rows.findColumn(column);
    } catch (SQLException e) {
      return "";
    }
    String text = text(column);
    return text == null ? "" : text;
  }

  private <T> @Nullable T value(String column, Class<T> type) {
    Object value;
    try {
      value = rows.getObject(column);
    } catch (SQLException e) {
      throw new IllegalStateException(column + " cannot be read: " + e.getMessage(), e);
    }
    if (value != null && !type.isInstance(value)) {
      throw new IllegalStateException(
          column
              + " contains a "
              + value.getClass().getSimpleName()
              + ", expected "
              + type.getSimpleName());
    }
    return type.cast(value);
  }
}
