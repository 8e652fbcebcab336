package io.gossip.shareddata.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.member.Bytes;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * A session as its map entry holds it.
 *
 * @param version rises with each change of the values, but not with a renewal
 * @param issuedAt the time in the cookie of this version
 * @param timeout in milliseconds
 * @param writtenAt in epoch milliseconds, by the clock of the member that wrote it
 * @param values the encoded value of each key
 */
record StoredSession(
    int version, long issuedAt, long timeout, long writtenAt, Map<String, Bytes> values) {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 1 + Integer.BYTES + 3 * Long.BYTES;

  /**
   * The entry outlasts the timeout by a tenth. It is renewed after half of that margin, and the
   * other half covers long requests and clocks that differ.
   */
  private static final int MARGIN_DIVISOR = 10;

  long ttlMillis() {
    long bounded = Math.clamp(timeout, 1, Long.MAX_VALUE / 2);
    return bounded + bounded / MARGIN_DIVISOR;
  }

  boolean needsRenewal(long now) {
    return Math.abs(now - writtenAt) >= timeout / MARGIN_DIVISOR / 2;
  }

  byte[] encode() {
    int size = HEADER_BYTES;
    for (var each : values.entrySet()) {
      size += 2 * Integer.BYTES + each.getKey().getBytes(UTF_8).length + each.getValue().length();
    }
    ByteBuffer out = ByteBuffer.allocate(size);
    out.put(FORMAT).putInt(version).putLong(issuedAt).putLong(timeout).putLong(writtenAt);
    values.forEach(
        (key, value) -> {
          write(Bytes.ofText(key), out);
          write(value, out);
        });
    return out.array();
  }

  private static void write(Bytes bytes, ByteBuffer out) {
    out.putInt(bytes.length());
    bytes.copyTo(out.array(), out.arrayOffset() + out.position());
    out.position(out.position() + bytes.length());
  }

  static int versionOf(byte[] entry) {
    return ByteBuffer.wrap(entry).getInt(1);
  }

  /** The values share the array. */
  static StoredSession decode(byte[] entry) {
    ByteBuffer in = ByteBuffer.wrap(entry);
    byte format = in.get();
    if (format != FORMAT) {
      throw new IllegalStateException(
          "Cannot read a session of format " + format + ": this release reads format " + FORMAT);
    }
    StoredSession session =
        new StoredSession(in.getInt(), in.getLong(), in.getLong(), in.getLong(), new HashMap<>());
    while (in.hasRemaining()) {
      session.values.put(read(in).text(), read(in));
    }
    return session;
  }

  private static Bytes read(ByteBuffer in) {
    int length = in.getInt();
    Bytes bytes = Bytes.wrap(in.array()).view(in.arrayOffset() + in.position(), length);
    in.position(in.position() + length);
    return bytes;
  }
}
