package io.gossip.member;

import org.jspecify.annotations.NullMarked;

/** Bytes that can be copied to their destination without being joined into one array first. */
@NullMarked
public interface ByteSource {
  int length();

  /** Copies all bytes into the target array, which must be large enough. */
  void copyTo(byte[] target, int offset);
}
