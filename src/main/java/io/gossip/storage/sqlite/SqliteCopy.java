package io.gossip.storage.sqlite;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Copies a database through an open connection, which works even if its files were deleted. */
public final class SqliteCopy {
  private SqliteCopy() {}

  /**
   * Writes and flushes a copy of each page, so the original's write-ahead log also fits the copy.
   * Blocks.
   *
   * @param target an empty file
   */
  public static void write(Connection source, Path target) throws IOException, SQLException {
    int result =
        source.unwrap(SQLiteConnection.class).getDatabase().backup("main", target.toString(), null);
    // The driver reports success if it gives up on a busy database.
    if (result != SQLiteErrorCode.SQLITE_OK.code || Files.size(target) == 0) {
      SQLiteErrorCode code =
          result == SQLiteErrorCode.SQLITE_OK.code
              ? SQLiteErrorCode.SQLITE_BUSY
              : SQLiteErrorCode.getErrorCode(result);
      throw new SQLiteException(code.toString(), code);
    }
    try (FileChannel copy = FileChannel.open(target, StandardOpenOption.WRITE)) {
      copy.force(true);
    }
  }
}
