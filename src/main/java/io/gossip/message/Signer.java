package io.gossip.message;

import io.gossip.member.Bytes;

/** Signs with a key pair and verifies signatures. It performs no I/O, so the core may call it. */
public interface Signer {
  /** The public key: 32 bytes. */
  Bytes key();

  /** What proves that the owner of {@link #key} has said this: 64 bytes. */
  Bytes sign(byte[] text);

  /** Whether the owner of a key has said this; no if key or signature are malformed. */
  boolean signed(Bytes key, byte[] text, Bytes signature);
}
