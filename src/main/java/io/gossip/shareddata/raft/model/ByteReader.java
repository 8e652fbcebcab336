package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of {@link ByteWriter}. Truncated input or an excessive length causes an {@link
 * IllegalArgumentException}.
 */
public final class ByteReader {
  private final Bytes source;
  private int at;

  public ByteReader(Bytes source) {
    this.source = source;
  }

  /** Whether anything is left to read. */
  public boolean more() {
    return at < source.length();
  }

  public long number() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      need(1);
      int next = source.at(at++);
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new IllegalArgumentException("number exceeds 64 bits");
  }

  /** A number of at most 31 bits. */
  public int small() {
    long value = number();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(value + " is out of range");
    }
    return (int) value;
  }

  public boolean flag() {
    return number() != 0;
  }

  public boolean trailingFlag() {
    return more() && flag();
  }

  public String text() {
    return text("");
  }

  /** Returns {@code likely} itself if that is the next text, which saves decoding and hashing. */
  String text(String likely) {
    Bytes next = view();
    return isAscii(next, likely) ? likely : next.text();
  }

  private static boolean isAscii(Bytes bytes, String text) {
    int length = bytes.length();
    if (text.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      char expected = text.charAt(i);
      if (expected >= 0x80 || expected != bytes.at(i)) {
        return false;
      }
    }
    return true;
  }

  public Bytes bytes() {
    return view().compact();
  }

  /** Like {@link #bytes}, but without a copy. For values that are not kept. */
  public Bytes view() {
    int length = small();
    need(length);
    Bytes value = source.view(at, length);
    at += length;
    return value;
  }

  @Nullable Bytes optional() {
    return flag() ? bytes() : null;
  }

  public <T> List<T> all(Function<ByteReader, T> one) {
    int size = small();
    // Each element takes at least one byte, which bounds the allocation.
    need(size);
    List<T> values = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      values.add(one.apply(this));
    }
    return values;
  }

  private void need(int more) {
    if (source.length() - at < more) {
      throw new IllegalArgumentException(
          "message is truncated after " + source.length() + " bytes");
    }
  }
}
