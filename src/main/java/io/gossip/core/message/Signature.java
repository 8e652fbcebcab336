package io.gossip.core.message;

import io.gossip.core.message.Announcement.Field;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A member's signature on a statement about itself. Every relayed copy carries it (wire §3).
 *
 * @param sense the kind of statement
 * @param key the signer's public key
 * @param incarnation the member's incarnation when it signed; a plain alive message may have a
 *     newer one
 * @param awayMillis the duration of the maintenance window announced with it; 0 for none
 * @param value the signature of {@link #text}
 */
public record Signature(Sense sense, Bytes key, long incarnation, long awayMillis, Bytes value)
    implements Field {
  /** Marks an unsigned statement. */
  public static final Signature NONE = new Signature(Sense.HERE, Bytes.EMPTY, 0, 0, Bytes.EMPTY);

  private static final byte[] PURPOSE = "vertx-gossip".getBytes(StandardCharsets.US_ASCII);

  /** The kinds of signed statement. */
  public enum Sense {
    /** The member is alive, with this description. */
    HERE(0),
    /** The member leaves. */
    LEFT(1),
    /** Another member has been forced to leave. Only a signing member can state this. */
    FORCED(2),
    /** A message of the layer above, such as a key query or its response. */
    WORD(3);

    private final int number;

    Sense(int number) {
      this.number = number;
    }

    /** The code of this kind, on the wire and in the signed text. */
    public int number() {
      return number;
    }

    /** Returns the kind with this code; empty if it is unknown, as from a later version. */
    public static Optional<Sense> of(int number) {
      return Arrays.stream(values()).filter(sense -> sense.number == number).findFirst();
    }
  }

  /** Signs that a member leaves, or has left. */
  public static Signature gone(Signer signer, Sense sense, String name, long incarnation) {
    Signature empty = new Signature(sense, signer.key(), incarnation, 0, Bytes.EMPTY);
    return empty.with(signer.sign(empty.text(name)));
  }

  /** Signs a statement of the layer above SWIM. */
  public static Signature word(Signer signer, String name, List<Bytes> what) {
    Signature empty = new Signature(Sense.WORD, signer.key(), 0, 0, Bytes.EMPTY);
    return empty.with(signer.sign(empty.text(name, what)));
  }

  /** Signs a member's description of itself. */
  public static Signature here(
      Signer signer,
      String name,
      MemberAddress address,
      Bytes meta,
      Bytes versions,
      long incarnation,
      long awayMillis) {
    Signature empty = new Signature(Sense.HERE, signer.key(), incarnation, awayMillis, Bytes.EMPTY);
    return empty.with(signer.sign(empty.text(name, address, meta, versions)));
  }

  /** Returns the announcement's signature, or {@link #NONE}. */
  public static Signature in(Announcement announcement) {
    Signature found = announcement.field(Signature.class);
    return found == null ? NONE : found;
  }

  /** Whether this is {@link #NONE}. */
  public boolean missing() {
    return key.isEmpty();
  }

  /** Whether it states that the member is leaving or has left. */
  public boolean parting() {
    return sense == Sense.LEFT || sense == Sense.FORCED;
  }

  private Signature with(Bytes signed) {
    return new Signature(sense, key, incarnation, awayMillis, signed);
  }

  /** Returns the signed text of a departure. */
  public byte[] text(String name) {
    return text(name, List.of());
  }

  /** Returns the signed text of a member's description. */
  public byte[] text(String name, MemberAddress address, Bytes meta, Bytes versions) {
    return text(name, List.of(address.ip(), port(address), meta, versions));
  }

  private static Bytes port(MemberAddress address) {
    return Bytes.wrap(new byte[] {(byte) (address.port() >> 8), (byte) address.port()});
  }

  /** Prefixes each part with its length, so that different statements never have the same text. */
  public byte[] text(String name, List<Bytes> parts) {
    Bytes who = Bytes.ofText(name);
    int size = PURPOSE.length + 1 + 2 * Long.BYTES + Integer.BYTES + who.length();
    for (Bytes part : parts) {
      size += Integer.BYTES + part.length();
    }
    ByteBuffer text = ByteBuffer.allocate(size);
    text.put(PURPOSE).put((byte) sense.number()).putLong(incarnation).putLong(awayMillis);
    text.putInt(who.length()).put(who.toArray());
    for (Bytes part : parts) {
      text.putInt(part.length()).put(part.toArray());
    }
    return text.array();
  }
}
