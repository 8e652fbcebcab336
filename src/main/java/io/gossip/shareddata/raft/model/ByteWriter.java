package io.gossip.shareddata.raft.model;

import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes variable-length integers and length-prefixed bytes, which {@link ByteReader} reads. */
public final class ByteWriter implements ByteSource {
  /** Values of this size or more are copied only once, into the result. */
  private static final int LARGE_BYTES = 128;

  /** A large value, which belongs before the given position of the buffer. */
  private record Insert(int position, Bytes value) {}

  private final List<Insert> inserts = new ArrayList<>();
  private byte[] buffer = new byte[LARGE_BYTES];
  private int length;
  private int insertedBytes;

  public ByteWriter number(long value) {
    room(10);
    long left = value;
    while ((left & ~0x7fL) != 0) {
      buffer[length++] = (byte) ((left & 0x7f) | 0x80);
      left >>>= 7;
    }
    buffer[length++] = (byte) left;
    return this;
  }

  public ByteWriter flag(boolean value) {
    return number(value ? 1 : 0);
  }

  /** A flag at the end of a message, omitted if false. */
  public ByteWriter trailingFlag(boolean value) {
    return value ? flag(true) : this;
  }

  public ByteWriter text(String value) {
    return bytes(Bytes.ofText(value));
  }

  public ByteWriter bytes(Bytes value) {
    number(value.length());
    if (value.length() >= LARGE_BYTES) {
      inserts.add(new Insert(length, value));
      insertedBytes = Math.addExact(insertedBytes, value.length());
    } else {
      room(value.length());
      value.copyTo(buffer, length);
      length += value.length();
    }
    return this;
  }

  /** Like {@code bytes(nested.done())}, without copying its large values. */
  public ByteWriter bytes(ByteWriter nested) {
    number(nested.length());
    for (Insert insert : nested.inserts) {
      inserts.add(new Insert(length + insert.position, insert.value));
    }
    insertedBytes = Math.addExact(insertedBytes, nested.insertedBytes);
    room(nested.length);
    System.arraycopy(nested.buffer, 0, buffer, length, nested.length);
    length += nested.length;
    return this;
  }

  ByteWriter optional(@Nullable Bytes value) {
    flag(value != null);
    return value == null ? this : bytes(value);
  }

  public <T> ByteWriter all(Collection<? extends T> values, BiConsumer<ByteWriter, T> one) {
    number(values.size());
    values.forEach(value -> one.accept(this, value));
    return this;
  }

  public Bytes done() {
    return first(length());
  }

  /** The given number of bytes from the start. */
  public Bytes first(int count) {
    byte[] first = new byte[count];
    copyTo(first, 0, count);
    return Bytes.wrap(first);
  }

  @Override
  public int length() {
    return Math.addExact(length, insertedBytes);
  }

  @Override
  public void copyTo(byte[] target, int offset) {
    copyTo(target, offset, offset + length());
  }

  private void copyTo(byte[] target, int offset, int end) {
    int from = 0;
    int to = offset;
    for (Insert insert : inserts) {
      int before = Math.min(insert.position - from, end - to);
      System.arraycopy(buffer, from, target, to, before);
      from += before;
      to += before;
      int inserted = Math.min(insert.value.length(), end - to);
      insert.value.view(0, inserted).copyTo(target, to);
      to += inserted;
    }
    System.arraycopy(buffer, from, target, to, end - to);
  }

  private void room(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + more));
    }
  }
}
