package io.gossip.core.message;

import io.gossip.member.Bytes;

/** Signs with a key pair and verifies signatures. It performs no I/O, so the core may call it. */
public interface Signer {
  /** The public key: 32 bytes. */
  Bytes key();

  /** Returns the signature of the text with {@link #key}: 64 bytes. */
  Bytes sign(byte[] text);

  /** Verifies a signature. Returns false if the key or the signature is malformed. */
  boolean signed(Bytes key, byte[] text, Bytes signature);
}
