package io.gossip.shareddata.replicated;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * How far a database has been written. Every transaction stores it.
 *
 * @param database a random number that distinguishes this database from all others
 * @param transaction the number of the last transaction, counted from 1
 * @param open whether later transactions may exist in the write-ahead log
 */
record Position(long database, long transaction, boolean open) {
  static final int BYTES = 2 * Long.BYTES + 1 + Integer.BYTES;

  private static final SecureRandom RANDOM = new SecureRandom();

  /** The position after the next transaction of a database, which may have no position yet. */
  static Position after(@Nullable Position last, boolean open) {
    return last == null
        ? new Position(RANDOM.nextLong(), 1, open)
        : new Position(last.database, last.transaction + 1, open);
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(BYTES);
    out.putLong(database).putLong(transaction).put((byte) (open ? 1 : 0));
    return out.putInt(checksum(out.array(), 0)).array();
  }

  /** Decodes the end of the array. Returns {@code null} if it is not an intact position. */
  static @Nullable Position decode(byte[] bytes) {
    int start = bytes.length - BYTES;
    if (start < 0) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, start, BYTES);
    Position position = new Position(in.getLong(), in.getLong(), in.get() != 0);
    return in.getInt() == checksum(bytes, start) ? position : null;
  }

  private static int checksum(byte[] bytes, int start) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, start, BYTES - Integer.BYTES);
    return (int) checksum.getValue();
  }
}
