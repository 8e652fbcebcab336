package io.gossip.member;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An immutable byte sequence with value equality, used for addresses, metadata and payloads that
 * must be stored and forwarded unchanged.
 *
 * <p>The wire format distinguishes <i>nil</i> from <i>empty</i>. {@link #NIL} preserves the
 * distinction for re-encoding, but the two values are equal, as they are in memberlist.
 */
public final class Bytes {
  /** An empty value that is encoded as MessagePack nil. */
  public static final Bytes NIL = new Bytes(new byte[0]);

  /** An empty value that is encoded as a zero-length byte string. */
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private final byte[] content;

  private Bytes(byte[] content) {
    this.content = content;
  }

  /** Copies the given bytes. */
  public static Bytes copyOf(byte[] bytes) {
    return bytes.length == 0 ? EMPTY : new Bytes(bytes.clone());
  }

  /** Copies {@code length} bytes starting at {@code offset}. */
  public static Bytes copyOf(byte[] bytes, int offset, int length) {
    return length == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(bytes, offset, offset + length));
  }

  /** Wraps the array without copying it. The caller must not modify the array afterwards. */
  public static Bytes wrap(byte[] bytes) {
    return bytes.length == 0 ? EMPTY : new Bytes(bytes);
  }

  /** Encodes a string as UTF-8. */
  public static Bytes ofText(String text) {
    return wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Decodes a hexadecimal string.
   *
   * @throws IllegalArgumentException if the string is not hexadecimal
   */
  public static Bytes ofHex(String hex) {
    return wrap(HexFormat.of().parseHex(hex));
  }

  public int length() {
    return content.length;
  }

  public boolean isEmpty() {
    return content.length == 0;
  }

  /** Returns whether this is {@link #NIL}. The distinction matters only for encoding. */
  public boolean isNil() {
    return this == NIL;
  }

  /** Returns the unsigned byte at an index, 0 to 255. */
  public int at(int index) {
    return content[index] & 0xff;
  }

  /** Returns a copy of {@code length} bytes starting at {@code offset}. */
  public Bytes slice(int offset, int length) {
    return copyOf(content, offset, length);
  }

  public byte[] toArray() {
    return content.clone();
  }

  /** Copies all bytes into the target array, which must be large enough. */
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(content, 0, target, offset, content.length);
  }

  /** Decodes the bytes as UTF-8. Malformed sequences become replacement characters. */
  public String text() {
    return new String(content, StandardCharsets.UTF_8);
  }

  public String hex() {
    return HexFormat.of().formatHex(content);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return hex();
  }
}
