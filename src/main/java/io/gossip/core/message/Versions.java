package io.gossip.core.message;

import io.gossip.member.Bytes;
import io.gossip.member.Dialect;

/**
 * The protocol versions that a member announces in six bytes (memberlist §10).
 *
 * @param protocol the versions of memberlist
 * @param delegate the versions of the layer above, such as Serf, if there is one
 */
public record Versions(Range protocol, Range delegate) {
  /** The encoded size. */
  public static final int BYTES = 6;

  private static final Bytes SERF = Bytes.ofHex("010502020505");
  private static final Bytes PLAIN = Bytes.ofHex("010502000000");
  private static final int CHECKSUMS = 5;

  /** The lowest and highest version that a member understands, and the one that it speaks. */
  public record Range(int min, int max, int current) {
    /** Whether this range includes the version that the other member uses. */
    public boolean understands(Range speaker) {
      return min <= speaker.current && speaker.current <= max;
    }

    private static Range of(Bytes versions, int from) {
      return new Range(at(versions, from), at(versions, from + 1), at(versions, from + 2));
    }

    private static int at(Bytes versions, int index) {
      return index < versions.length() ? versions.at(index) & 0xff : 0;
    }
  }

  /** Returns the versions that vertx-gossip peers announce in a dialect. */
  public static Bytes of(Dialect dialect) {
    return dialect == Dialect.SERF ? SERF : PLAIN;
  }

  /** Decodes the versions. Missing bytes count as 0. */
  public static Versions in(Bytes versions) {
    return new Versions(Range.of(versions, 0), Range.of(versions, BYTES / 2));
  }

  /** Only Serf announces delegate versions. A member without them counts as a memberlist member. */
  public Dialect dialect() {
    return delegate.max > 0 ? Dialect.SERF : Dialect.MEMBERLIST;
  }

  /**
   * Whether a member with these versions understands a memberlist protocol version. It is called
   * for each packet, so it reads only the relevant byte.
   */
  public static boolean understands(Bytes versions, int version) {
    return Range.at(versions, 1) >= version;
  }

  /** Whether a member with these versions accepts a CRC in front of a packet. */
  public static boolean takesChecksum(Bytes versions) {
    return understands(versions, CHECKSUMS);
  }
}
