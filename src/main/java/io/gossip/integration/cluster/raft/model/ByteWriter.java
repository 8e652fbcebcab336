package io.gossip.integration.cluster.raft.model;

import io.gossip.member.Bytes;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes variable-length integers and length-prefixed bytes, which {@link ByteReader} reads. */
public final class ByteWriter {
  /** Room for the fields after a large value, which would otherwise double the buffer. */
  private static final int SLACK = 256;

  private byte[] buffer;
  private int length;

  public ByteWriter() {
    this(0);
  }

  public ByteWriter(int expectedBytes) {
    buffer = new byte[expectedBytes + SLACK];
  }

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
    room(value.length());
    value.copyTo(buffer, length);
    length += value.length();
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
    return Bytes.copyOf(buffer, 0, length);
  }

  private void room(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + more + SLACK));
    }
  }
}
