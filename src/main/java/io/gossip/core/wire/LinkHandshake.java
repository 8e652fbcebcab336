package io.gossip.core.wire;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.UserMessage;
import io.gossip.member.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Opens a link: a persistent connection from one member to another.
 *
 * <p>The sender's hello is an ordinary stream request, so the label and the encryption rules of the
 * cluster apply to it. The receiver responds with a random challenge. Both derive the key of the
 * link from a cluster key, the hello and the challenge, so recorded frames cannot be replayed.
 */
@NullMarked
public final class LinkHandshake {
  private static final byte[] MARK = {0, (byte) 0xff, 'l', 'i', 'n', 'k', 0, 1};
  private static final int NONCE = 16;
  private static final int KEY_ID = 16;
  private static final byte DERIVE_KEY_ID = 1;
  private static final byte DERIVE_LINK_KEY = 2;
  private static final byte DERIVE_REVERSE_KEY = 3;
  private static final SecureRandom RANDOM = new SecureRandom();

  public static final int CHALLENGE_BYTES = MARK.length + NONCE;

  private final WireOptions options;
  private final byte[] hello;
  private final String from;
  private final String to;
  private final @Nullable SecretKey key;

  private LinkHandshake(
      WireOptions options, byte[] hello, String from, String to, @Nullable SecretKey key) {
    this.options = options;
    this.hello = hello;
    this.from = from;
    this.to = to;
    this.key = key;
  }

  /** Starts the handshake of a sender. */
  public static LinkHandshake start(WireOptions options, String from, String to) {
    SecretKey key = sendingKey(options);
    byte[] nonce = nonce();
    byte[][] fields = {
      nonce,
      key == null ? new byte[0] : keyId(key, nonce),
      Bytes.ofText(from).toArray(),
      Bytes.ofText(to).toArray()
    };
    int size = MARK.length + Arrays.stream(fields).mapToInt(field -> 2 + field.length).sum();
    ByteBuffer out = ByteBuffer.allocate(size).put(MARK);
    for (byte[] field : fields) {
      out.putShort((short) field.length).put(field);
    }
    return new LinkHandshake(options, out.array(), from, to, key);
  }

  /**
   * Starts the handshake of a receiver. Returns {@code null} if the request is not a hello.
   *
   * @throws DecodeException if the hello is malformed or the keyring does not allow the link
   */
  public static @Nullable LinkHandshake received(WireOptions options, GossipMessage request)
      throws DecodeException {
    if (!(request instanceof UserMessage user)
        || user.payload().length() < MARK.length
        || !user.payload().slice(0, MARK.length).equals(Bytes.wrap(MARK))) {
      return null;
    }
    if (user.payload().length() > WireLimits.LINK_HELLO) {
      throw new DecodeException(DropReason.TOO_LARGE);
    }
    ByteBuffer in = ByteBuffer.wrap(user.payload().toArray()).position(MARK.length);
    try {
      SecretKey key = find(options, field(in), field(in));
      String from = Bytes.wrap(field(in)).text();
      return new LinkHandshake(options, in.array(), from, Bytes.wrap(field(in)).text(), key);
    } catch (BufferUnderflowException e) {
      throw new DecodeException(DropReason.TRUNCATED);
    }
  }

  private static byte[] field(ByteBuffer in) throws DecodeException {
    int length = Short.toUnsignedInt(in.getShort());
    if (length > WireLimits.NAME) {
      throw new DecodeException(DropReason.TOO_LARGE);
    }
    byte[] field = new byte[length];
    in.get(field);
    return field;
  }

  private static @Nullable SecretKey find(WireOptions options, byte[] nonce, byte[] id)
      throws DecodeException {
    if (id.length == 0) {
      if (options.demandsEncryption()) {
        throw new DecodeException(DropReason.NOT_ENCRYPTED);
      }
      return null;
    }
    for (int i = 0; i < options.keyring().size(); i++) {
      if (MessageDigest.isEqual(id, keyId(options.keyring().secret(i), nonce))) {
        return options.keyring().secret(i);
      }
    }
    throw new DecodeException(DropReason.WRONG_KEY);
  }

  /** The name of the sending member. */
  public String from() {
    return from;
  }

  /** The name of the receiving member. */
  public String to() {
    return to;
  }

  /** The stream request that opens the link. */
  public GossipMessage hello() {
    return new UserMessage(Bytes.wrap(hello));
  }

  /** The hello alone, for a stream request of another type. */
  public Bytes helloBytes() {
    return Bytes.wrap(hello);
  }

  /** Creates the response of a receiver. */
  public static byte[] challenge() {
    return ByteBuffer.allocate(CHALLENGE_BYTES).put(MARK).put(nonce()).array();
  }

  /**
   * Completes the handshake.
   *
   * @throws DecodeException if the response is not a challenge
   */
  public LinkFrames complete(byte[] challenge) throws DecodeException {
    return frames(DERIVE_LINK_KEY, challenge);
  }

  /** Like {@link #complete}, for the frames from the receiver to the sender. */
  public LinkFrames reverse(byte[] challenge) throws DecodeException {
    return frames(DERIVE_REVERSE_KEY, challenge);
  }

  private LinkFrames frames(byte purpose, byte[] challenge) throws DecodeException {
    if (challenge.length != CHALLENGE_BYTES
        || !Arrays.equals(challenge, 0, MARK.length, MARK, 0, MARK.length)) {
      throw new DecodeException(DropReason.MALFORMED);
    }
    return new LinkFrames(
        key == null ? null : new SecretKeySpec(derive(key, purpose, hello, challenge), "AES"));
  }

  /** Whether the link still uses the key with which this member sends. */
  @SuppressWarnings("ReferenceEquality") // The keyring keeps one object for each key.
  public boolean maySend() {
    return key == sendingKey(options);
  }

  /** Whether this member still accepts the key of the link. */
  @SuppressWarnings("ReferenceEquality") // The keyring keeps one object for each key.
  public boolean mayReceive() {
    for (int i = 0; i < options.keyring().size(); i++) {
      if (key == options.keyring().secret(i)) {
        return true;
      }
    }
    return key == null && !options.demandsEncryption();
  }

  private static @Nullable SecretKey sendingKey(WireOptions options) {
    return options.encrypts() ? options.keyring().secret(0) : null;
  }

  private static byte[] nonce() {
    byte[] nonce = new byte[NONCE];
    RANDOM.nextBytes(nonce);
    return nonce;
  }

  private static byte[] keyId(SecretKey key, byte[] nonce) {
    return Arrays.copyOf(derive(key, DERIVE_KEY_ID, nonce), KEY_ID);
  }

  private static byte[] derive(SecretKey key, byte purpose, byte[]... inputs) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key.getEncoded(), "HmacSHA256"));
      mac.update(purpose);
      for (byte[] input : inputs) {
        mac.update(input);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot derive the key of a link", e);
    }
  }
}
