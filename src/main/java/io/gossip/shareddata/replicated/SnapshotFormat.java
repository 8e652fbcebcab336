package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.Backup;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Iterator;

/**
 * The layout of a snapshot file: a magic number, the format, the records of a {@link Backup} with
 * their lengths, and the SHA-256 of all preceding bytes. Integers have 32 bits and are big-endian.
 */
public final class SnapshotFormat {
  public static final int VERSION = 1;

  private static final byte[] MAGIC = "GOSSIPSN".getBytes(StandardCharsets.US_ASCII);
  private static final int PREFIX_BYTES = MAGIC.length + Integer.BYTES;
  private static final int DIGEST_BYTES = 32;
  private static final int PAGE_BYTES = 256 << 10;

  private SnapshotFormat() {}

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  /** Produces a file in pages of a limited size. */
  static final class Encoder {
    private final Backup backup;
    private final MessageDigest digest = sha256();
    private ByteBuffer pending =
        ByteBuffer.allocate(PREFIX_BYTES).put(MAGIC).putInt(VERSION).flip();
    private boolean trailer;

    Encoder(Backup backup) {
      this.backup = backup;
    }

    boolean hasNext() {
      return !trailer || pending.hasRemaining();
    }

    byte[] next() {
      if (!pending.hasRemaining()) {
        Bytes record = backup.next();
        trailer = record == null;
        pending = record == null ? ByteBuffer.wrap(digest.digest()) : framed(record);
      }
      byte[] page = new byte[Math.min(PAGE_BYTES, pending.remaining())];
      pending.get(page);
      digest.update(page);
      return page;
    }

    private static ByteBuffer framed(Bytes record) {
      ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + record.length());
      record.copyTo(frame.putInt(0, record.length()).array(), Integer.BYTES);
      return frame;
    }
  }

  /**
   * Checks the format and the checksum of a whole file. Blocks.
   *
   * @return the checksum
   * @throws IOException with a message for the operator
   */
  public static Bytes verify(SeekableByteChannel file) throws IOException {
    DataInputStream in = open(file, 0);
    byte[] prefix = in.readNBytes(PREFIX_BYTES);
    int compared = Math.min(prefix.length, MAGIC.length);
    if (!Arrays.equals(prefix, 0, compared, MAGIC, 0, compared)) {
      throw new IOException("it is not a snapshot file");
    }
    long left = file.size() - PREFIX_BYTES - DIGEST_BYTES;
    if (left <= 0) {
      throw new IOException("it is truncated after " + file.size() + " bytes");
    }
    int version = ByteBuffer.wrap(prefix).getInt(MAGIC.length);
    if (version != VERSION) {
      throw new IOException(
          "it has format " + version + ", but this version reads format " + VERSION);
    }
    MessageDigest digest = sha256();
    digest.update(prefix);
    byte[] page = new byte[PAGE_BYTES];
    while (left > 0) {
      int length = (int) Math.min(left, page.length);
      in.readFully(page, 0, length);
      digest.update(page, 0, length);
      left -= length;
    }
    byte[] checksum = digest.digest();
    if (!Arrays.equals(checksum, in.readNBytes(DIGEST_BYTES))) {
      throw new IOException("it is truncated or damaged (wrong checksum)");
    }
    return Bytes.wrap(checksum);
  }

  /** The records of a verified file. Reading blocks, and may throw {@link UncheckedIOException}. */
  public static Iterator<Bytes> records(SeekableByteChannel file) throws IOException {
    DataInputStream in = open(file, PREFIX_BYTES);
    long size = file.size() - PREFIX_BYTES - DIGEST_BYTES;
    return new Iterator<>() {
      private long left = size;

      @Override
      public boolean hasNext() {
        return left > 0;
      }

      @Override
      public Bytes next() {
        try {
          int length = in.readInt();
          left -= Integer.BYTES + (long) length;
          if (length < 0 || left < 0) {
            throw new IllegalArgumentException("a record has the invalid length " + length);
          }
          return Bytes.wrap(in.readNBytes(length));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }

  private static DataInputStream open(SeekableByteChannel file, long position) throws IOException {
    return new DataInputStream(
        new BufferedInputStream(Channels.newInputStream(file.position(position))));
  }
}
