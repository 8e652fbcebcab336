package io.gossip.integration.cluster.raft;

import io.gossip.member.Bytes;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes what {@link ByteReader} reads: numbers of 7 bits a byte, and bytes with their length. */
final class ByteWriter {
  /** Room for the fields after a large value, which would otherwise double the buffer. */
  private static final int SLACK = 256;

  private byte[] buffer;
  private int length;

  ByteWriter() {
    this(0);
  }

  ByteWriter(int expectedBytes) {
    buffer = new byte[expectedBytes + SLACK];
  }

  ByteWriter number(long value) {
    room(10);
    long left = value;
    while ((left & ~0x7fL) != 0) {
      buffer[length++] = (byte) ((left & 0x7f) | 0x80);
      left >>>= 7;
    }
    buffer[length++] = (byte) left;
    return this;
  }

  ByteWriter flag(boolean value) {
    return number(value ? 1 : 0);
  }

  /** A flag at the end of a message, omitted if false. */
  ByteWriter trailingFlag(boolean value) {
    return value ? flag(true) : this;
  }

  ByteWriter text(String value) {
    return bytes(Bytes.ofText(value));
  }

  ByteWriter bytes(Bytes value) {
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

  <T> ByteWriter all(Collection<? extends T> values, BiConsumer<ByteWriter, T> one) {
    number(values.size());
    values.forEach(value -> one.accept(this, value));
    return this;
  }

  Bytes done() {
    return Bytes.copyOf(buffer, 0, length);
  }

  private void room(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + more + SLACK));
    }
  }
}
