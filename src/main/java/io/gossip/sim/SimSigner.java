package io.gossip.sim;

import io.gossip.core.message.Signer;
import io.gossip.member.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * The key pair of a simulated peer. Its signatures have the size of real ones and take a thousandth
 * of the time. They cannot be forged within the simulation, because only this class knows the
 * secrets.
 */
final class SimSigner implements Signer {
  private static final int KEY_BYTES = 32;

  private final Ledger ledger;
  private final Bytes key;
  private final byte[] secret;

  /** All key pairs of a simulation, and how often signatures were checked. */
  static final class Ledger {
    private final Map<Bytes, byte[]> secrets = new HashMap<>();
    private long checked;

    SimSigner signer(Random random) {
      byte[] secret = new byte[KEY_BYTES];
      random.nextBytes(secret);
      Bytes key = Bytes.copyOf(hash(secret, new byte[0]), 0, KEY_BYTES);
      secrets.put(key, secret);
      return new SimSigner(this, key, secret);
    }

    long checked() {
      return checked;
    }
  }

  private SimSigner(Ledger ledger, Bytes key, byte[] secret) {
    this.secret = secret;
    this.ledger = ledger;
    this.key = key;
  }

  @Override
  public Bytes key() {
    return key;
  }

  @Override
  public Bytes sign(byte[] text) {
    return Bytes.wrap(hash(secret, text));
  }

  @Override
  public boolean signed(Bytes by, byte[] text, Bytes signature) {
    ledger.checked++;
    byte[] secret = ledger.secrets.get(by);
    return secret != null && Bytes.wrap(hash(secret, text)).equals(signature);
  }

  private static byte[] hash(byte[] secret, byte[] text) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-512");
      digest.update(secret);
      return digest.digest(text);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-512", e);
    }
  }
}
