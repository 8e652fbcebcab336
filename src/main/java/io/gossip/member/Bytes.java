package io.gossip.member;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/**
 * An immutable byte sequence with value equality, used for addresses, metadata and payloads that
 * must be stored and forwarded unchanged.
 *
 * <p>The wire format distinguishes <i>nil</i> from <i>empty</i>. {@link #NIL} preserves the
 * distinction for re-encoding, but the two values are equal, as they are in memberlist.
 */
public final class Bytes implements ByteSource {
  /** An empty value that is encoded as MessagePack nil. */
  public static final Bytes NIL = new Bytes(new byte[0]);

  /** An empty value that is encoded as a zero-length byte string. */
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private final byte[] content;
  private final int start;
  private final int length;

  private Bytes(byte[] content) {
    this(content, 0, content.length);
  }

  private Bytes(byte[] content, int start, int length) {
    this.content = content;
    this.start = start;
    this.length = length;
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

  @Override
  public int length() {
    return length;
  }

  public boolean isEmpty() {
    return length == 0;
  }

  /** Returns whether this is {@link #NIL}. The distinction matters only for encoding. */
  public boolean isNil() {
    return this == NIL;
  }

  /** Returns the unsigned byte at an index, 0 to 255. */
  public int at(int index) {
    return content[start + Objects.checkIndex(index, length)] & 0xff;
  }

  /** Returns a copy of {@code count} bytes starting at {@code offset}. */
  public Bytes slice(int offset, int count) {
    return offset >= 0 && count <= length - offset
        ? copyOf(content, start + offset, count)
        : copyOf(toArray(), offset, count);
  }

  /**
   * Returns {@code count} bytes starting at {@code offset} without copying them. The result keeps
   * all of these bytes in memory, so use {@link #slice} for values that are stored.
   */
  public Bytes view(int offset, int count) {
    Objects.checkFromIndexSize(offset, count, length);
    return count == 0 ? EMPTY : new Bytes(content, start + offset, count);
  }

  /** Returns equal bytes for storing: a copy, unless these fill nearly all of their array. */
  public Bytes compact() {
    return content.length - length <= length / 32 ? this : slice(0, length);
  }

  public byte[] toArray() {
    return Arrays.copyOfRange(content, start, start + length);
  }

  @Override
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(content, start, target, offset, length);
  }

  /** Decodes the bytes as UTF-8. Malformed sequences become replacement characters. */
  public String text() {
    return new String(content, start, length, StandardCharsets.UTF_8);
  }

  /** Compares the unsigned bytes in lexicographic order. */
  public static int compare(Bytes a, Bytes b) {
    return Arrays.compareUnsigned(
        a.content, a.start, a.start + a.length, b.content, b.start, b.start + b.length);
  }

  public String hex() {
    return HexFormat.of().formatHex(content, start, start + length);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that
        && Arrays.equals(
            content, start, start + length, that.content, that.start, that.start + that.length);
  }

  /** The same as {@link Arrays#hashCode(byte[])}. Nodes exchange it, so it must not change. */
  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = start; i < start + length; i++) {
      hash = 31 * hash + content[i];
    }
    return hash;
  }

  @Override
  public String toString() {
    return hex();
  }
}
