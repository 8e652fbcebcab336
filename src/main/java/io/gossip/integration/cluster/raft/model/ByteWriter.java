package io.gossip.integration.cluster.raft.model;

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
    byte[] all = new byte[length()];
    copyTo(all, 0);
    return Bytes.wrap(all);
  }

  @Override
  public int length() {
    return Math.addExact(length, insertedBytes);
  }

  @Override
  public void copyTo(byte[] target, int offset) {
    int from = 0;
    int to = offset;
    for (Insert insert : inserts) {
      System.arraycopy(buffer, from, target, to, insert.position - from);
      to += insert.position - from;
      from = insert.position;
      insert.value.copyTo(target, to);
      to += insert.value.length();
    }
    System.arraycopy(buffer, from, target, to, length - from);
  }

  private void room(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + more));
    }
  }
}
