package io.gossip.member.internal;

import io.gossip.member.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/** Identifies a cluster key in a text that may be logged. */
@NullMarked
public final class KeyFingerprint {
  private static final int BYTES = 4;

  private KeyFingerprint() {}

  public static String of(Bytes key) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.toArray());
      return "sha256:" + HexFormat.of().formatHex(digest, 0, BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256", e);
    }
  }
}
