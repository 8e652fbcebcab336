package io.gossip.core.wire;

import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encodes or decodes the frames of one link. A frame holds several messages. Its position in the
 * link is the AES-GCM nonce, so frames cannot be dropped, repeated or reordered unnoticed.
 */
@NullMarked
public final class LinkFrames {
  private static final int LENGTH = Integer.BYTES;
  private static final int NONCE = 12;
  private static final int TAG = 16;

  /** The largest sum of the {@link #size} of the messages in one frame. */
  public static final int CAPACITY = WireLimits.LINK_FRAME - TAG;

  private final @Nullable SecretKey key;
  private @Nullable Cipher cipher;
  private ByteQueue in = new ByteQueue();
  private long frames;

  LinkFrames(@Nullable SecretKey key) {
    this.key = key;
  }

  /** The space that a message takes in a frame. */
  public static int size(ByteSource message) {
    return LENGTH + message.length();
  }

  /**
   * Encodes the next frame.
   *
   * @throws LimitExceeded if the messages exceed {@link #CAPACITY}
   */
  public byte[] encode(List<? extends ByteSource> messages) {
    int size = 0;
    for (ByteSource message : messages) {
      size += size(message);
    }
    if (size > CAPACITY) {
      throw new LimitExceeded("link frame", size, CAPACITY);
    }
    byte[] frame = new byte[LENGTH + size + (key == null ? 0 : TAG)];
    ByteBuffer out = ByteBuffer.wrap(frame).putInt(frame.length - LENGTH);
    for (ByteSource message : messages) {
      message.copyTo(frame, out.putInt(message.length()).position());
      out.position(out.position() + message.length());
    }
    if (key != null) {
      try {
        next(Cipher.ENCRYPT_MODE, key).doFinal(frame, LENGTH, size, frame, LENGTH);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("cannot encrypt", e);
      }
    }
    return frame;
  }

  /**
   * Takes the next bytes of the link, and returns the messages of the frames that they complete.
   * The messages share the memory of their frame, so the chunk must not be modified afterwards.
   *
   * @throws DecodeException if a frame is invalid; the link must then be closed
   */
  public List<Bytes> decode(byte[] chunk) throws DecodeException {
    if (in.size() == 0) {
      in = new ByteQueue(chunk);
    } else {
      in.append(chunk, in.size() < LENGTH ? 0 : LENGTH + in.number(0));
    }
    List<Bytes> messages = new ArrayList<>();
    while (in.size() >= LENGTH) {
      long size = in.number(0);
      if (size > WireLimits.LINK_FRAME) {
        throw new DecodeException(DropReason.TOO_LARGE);
      }
      if (in.size() - LENGTH < size) {
        break;
      }
      split(content(in.array(), in.start() + LENGTH, (int) size), messages);
      in.drop(LENGTH + (int) size);
    }
    if (!messages.isEmpty()) {
      // The buffer now belongs to the messages, and an idle link must not keep a large one.
      in = new ByteQueue(in.take(in.size()));
    }
    return messages;
  }

  /** The bytes of an incomplete frame. */
  public int buffered() {
    return in.size();
  }

  private ByteBuffer content(byte[] bytes, int from, int size) throws DecodeException {
    if (key == null) {
      return ByteBuffer.wrap(bytes, from, size);
    }
    if (size < TAG) {
      throw new DecodeException(DropReason.TRUNCATED);
    }
    try {
      return ByteBuffer.wrap(next(Cipher.DECRYPT_MODE, key).doFinal(bytes, from, size));
    } catch (AEADBadTagException e) {
      throw new DecodeException(DropReason.WRONG_KEY);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot decrypt", e);
    }
  }

  @SuppressWarnings("ByteBufferBackingArray") // the buffer wraps a whole array
  private static void split(ByteBuffer content, List<Bytes> messages) throws DecodeException {
    do {
      int length = content.remaining() < LENGTH ? -1 : content.getInt();
      if (length < 0 || length > content.remaining()) {
        throw new DecodeException(DropReason.TRUNCATED);
      }
      messages.add(Bytes.wrap(content.array()).view(content.position(), length));
      content.position(content.position() + length);
    } while (content.hasRemaining());
  }

  private Cipher next(int mode, SecretKey secret) throws GeneralSecurityException {
    if (cipher == null) {
      cipher = Cipher.getInstance("AES/GCM/NoPadding");
    }
    byte[] nonce = ByteBuffer.allocate(NONCE).putLong(NONCE - Long.BYTES, frames++).array();
    cipher.init(mode, secret, new GCMParameterSpec(Byte.SIZE * TAG, nonce));
    return cipher;
  }
}
