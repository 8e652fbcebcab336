package io.gossip.shareddata.replicated;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.sqlite.SQLiteErrorCode;

/** The reasons why the files of a data directory cannot be used, worded for an operator. */
final class StorageErrors {
  private StorageErrors() {}

  /** A file does not hold what was written to it. */
  static final class Damage extends IOException {
    private final String finding;

    Damage(Path file, String detail) {
      this(file + " is damaged (" + detail + ")");
    }

    private Damage(String finding) {
      super(
          finding
              + ". The files are unchanged; keep them. If the other voters have a quorum, rename"
              + " the directory and restart this node, which then copies their data. If they are"
              + " stopped, start them first. If no intact copy exists, restore a snapshot, or save"
              + " what is readable with gossip snapshot export --allow-damaged");
      this.finding = finding;
    }

    /** The message without the remedy. */
    String finding() {
      return finding;
    }
  }

  /** A running node or an export has the directory. */
  static final class InUse extends IOException {
    InUse(Path file) {
      super(file + " is in use by another node. Give each node its own directory");
    }
  }

  static IOException explain(Path file, SQLException cause) {
    return switch (SQLiteErrorCode.getErrorCode(cause.getErrorCode() & 0xff)) {
      case SQLITE_BUSY, SQLITE_LOCKED -> new InUse(file);
      case SQLITE_CORRUPT, SQLITE_NOTADB -> new Damage(file, String.valueOf(cause.getMessage()));
      case SQLITE_FULL -> new IOException("the disk of " + file + " is full", cause);
      default -> new IOException("cannot use " + file + ": " + cause.getMessage(), cause);
    };
  }
}
