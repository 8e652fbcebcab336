package io.gossip.shareddata.sessions.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.member.Bytes;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * A session as its map entry holds it. An entry is the encoded value of the map, which is a byte
 * array after its type tag.
 *
 * @param version rises with each change of the values, but not with a renewal
 * @param issuedAt the last field of the cookie
 * @param timeout in milliseconds
 * @param writtenAt in epoch milliseconds, by the clock of the member that wrote it; negated while
 *     the session is {@linkplain #isUnconfirmed unconfirmed}
 * @param values the encoded value of each key
 */
public record StoredSession(
    int version, long issuedAt, long timeout, long writtenAt, Map<String, Bytes> values) {
  public static final String MAP = "__vertx.gossip.sessions";

  /** Has a note for each session that has recently ended, or changed its ID. */
  public static final String ENDED_MAP = "__vertx.gossip.endedSessions";

  /** The version of an entry that only reserves the room for a session. */
  public static final int RESERVATION = 0;

  private static final byte BYTE_ARRAY_TAG = 6;
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 2 + Integer.BYTES + 3 * Long.BYTES;

  /**
   * The entry outlasts the timeout by a tenth. It is renewed after half of that margin, and the
   * other half covers long requests and clocks that differ.
   */
  private static final int MARGIN_DIVISOR = 10;

  /** Whether a value is a session, as opposed to a note. */
  public static boolean isEntry(Bytes value) {
    return value.length() >= HEADER_BYTES && value.at(0) == BYTE_ARRAY_TAG;
  }

  /** Whether a value is a session whose cookie has not come back yet. */
  public static boolean isUnconfirmed(Bytes value) {
    return isEntry(value) && (byte) value.at(HEADER_BYTES - Long.BYTES) < 0;
  }

  public long ttlMillis() {
    long bounded = Math.clamp(timeout, 1, Long.MAX_VALUE / 2);
    return bounded + bounded / MARGIN_DIVISOR;
  }

  /** Always true for an unconfirmed session, which a renewal confirms. */
  public boolean needsRenewal(long now) {
    return writtenAt < 0 || Math.abs(now - writtenAt) >= timeout / MARGIN_DIVISOR / 2;
  }

  public Bytes encode() {
    int size = HEADER_BYTES;
    for (var each : values.entrySet()) {
      size += 2 * Integer.BYTES + each.getKey().getBytes(UTF_8).length + each.getValue().length();
    }
    ByteBuffer out = ByteBuffer.allocate(size).put(BYTE_ARRAY_TAG).put(FORMAT);
    out.putInt(version).putLong(issuedAt).putLong(timeout).putLong(writtenAt);
    values.forEach(
        (key, value) -> {
          write(Bytes.ofText(key), out);
          write(value, out);
        });
    return Bytes.wrap(out.array());
  }

  private static void write(Bytes bytes, ByteBuffer out) {
    out.putInt(bytes.length());
    bytes.copyTo(out.array(), out.arrayOffset() + out.position());
    out.position(out.position() + bytes.length());
  }

  /** The values share the memory of the entry. */
  public static StoredSession decode(Bytes entry) {
    int format = entry.at(1);
    if (format != FORMAT) {
      throw new IllegalStateException(
          "Cannot read a session of format " + format + ": this release reads format " + FORMAT);
    }
    ByteBuffer header = ByteBuffer.wrap(entry.view(2, HEADER_BYTES - 2).toArray());
    Map<String, Bytes> values = new HashMap<>();
    int position = HEADER_BYTES;
    while (position < entry.length()) {
      Bytes key = read(entry, position);
      Bytes value = read(entry, position + Integer.BYTES + key.length());
      values.put(key.text(), value);
      position += 2 * Integer.BYTES + key.length() + value.length();
    }
    return new StoredSession(
        header.getInt(), header.getLong(), header.getLong(), header.getLong(), values);
  }

  private static Bytes read(Bytes entry, int position) {
    int length = ByteBuffer.wrap(entry.view(position, Integer.BYTES).toArray()).getInt();
    return entry.view(position + Integer.BYTES, length);
  }
}
