package io.gossip.core.wire;

import io.gossip.core.message.Signer;
import io.gossip.member.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;

/**
 * A peer's Ed25519 key pair (RFC 8032). It is stored as 64 bytes, private key first, because the
 * JDK cannot derive the public key from the private one.
 */
public final class Ed25519 implements Signer {
  private static final String NAME = "Ed25519";
  private static final int KEY = 32;

  /** The prefixes of the 32-byte keys in their PKCS#8 and X.509 encodings (RFC 8410). */
  private static final Bytes PRIVATE = Bytes.ofHex("302e020100300506032b657004220420");

  private static final Bytes PUBLIC = Bytes.ofHex("302a300506032b6570032100");

  private final PrivateKey secret;
  private final Bytes key;

  private Ed25519(PrivateKey secret, Bytes key) {
    this.secret = secret;
    this.key = key;
  }

  /** Generates a key pair. The 64 bytes are secret. */
  public static Bytes generate() {
    try {
      KeyPair pair = KeyPairGenerator.getInstance(NAME).generateKeyPair();
      byte[] both = new byte[2 * KEY];
      tail(pair.getPrivate().getEncoded(), both, 0);
      tail(pair.getPublic().getEncoded(), both, KEY);
      return Bytes.wrap(both);
    } catch (GeneralSecurityException e) {
      throw missing(e);
    }
  }

  private static void tail(byte[] encoded, byte[] to, int at) {
    System.arraycopy(encoded, encoded.length - KEY, to, at, KEY);
  }

  /**
   * Creates a signer from a stored key pair.
   *
   * @throws IllegalArgumentException if the bytes are not a 64-byte key pair
   */
  public static Ed25519 of(Bytes both) {
    if (both.length() != 2 * KEY) {
      throw new IllegalArgumentException(
          "a signing key must be " + 2 * KEY + " bytes long, was " + both.length());
    }
    Bytes key = both.slice(KEY, KEY);
    try {
      PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(joined(PRIVATE, both.slice(0, KEY)));
      Ed25519 signer = new Ed25519(KeyFactory.getInstance(NAME).generatePrivate(spec), key);
      byte[] text = {1};
      if (signer.signed(key, text, signer.sign(text))) {
        return signer;
      }
    } catch (GeneralSecurityException e) {
      throw missing(e);
    }
    throw new IllegalArgumentException(
        "the public and private parts of the signing key do not match");
  }

  private static byte[] joined(Bytes head, Bytes tail) {
    byte[] all = Arrays.copyOf(head.toArray(), head.length() + tail.length());
    tail.copyTo(all, head.length());
    return all;
  }

  private static IllegalStateException missing(GeneralSecurityException e) {
    return new IllegalStateException(
        "signed needs the Ed25519 algorithm, which no security provider of this JVM offers", e);
  }

  @Override
  public Bytes key() {
    return key;
  }

  @Override
  public Bytes sign(byte[] text) {
    try {
      Signature signature = Signature.getInstance(NAME);
      signature.initSign(secret);
      signature.update(text);
      return Bytes.wrap(signature.sign());
    } catch (GeneralSecurityException e) {
      throw missing(e);
    }
  }

  @Override
  public boolean signed(Bytes by, byte[] text, Bytes value) {
    if (by.length() != KEY) {
      return false;
    }
    try {
      Signature signature = Signature.getInstance(NAME);
      signature.initVerify(
          KeyFactory.getInstance(NAME).generatePublic(new X509EncodedKeySpec(joined(PUBLIC, by))));
      signature.update(text);
      return signature.verify(value.toArray());
    } catch (GeneralSecurityException e) {
      return false; // the key or the signature is malformed
    }
  }
}
