package io.gossip.core.protocol.context;

import io.gossip.core.message.Signer;
import io.gossip.member.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A cheap, insecure substitute for a key pair. */
final class FakeKey implements Signer {
  private final Bytes key;

  /** The number of verifications. */
  int checks;

  FakeKey(int number) {
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) number);
    key = Bytes.wrap(bytes);
  }

  @Override
  public Bytes key() {
    return key;
  }

  @Override
  public Bytes sign(byte[] text) {
    return signature(key, text);
  }

  @Override
  public boolean signed(Bytes by, byte[] text, Bytes signature) {
    checks++;
    return signature.equals(signature(by, text));
  }

  private static Bytes signature(Bytes key, byte[] text) {
    int sum = 31 * key.hashCode() + Arrays.hashCode(text);
    return Bytes.wrap(ByteBuffer.allocate(64).putInt(sum).array());
  }
}
