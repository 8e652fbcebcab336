package io.gossip.state;

import io.gossip.member.Bytes;
import java.util.List;

/** Gives shared state access to the members' signing keys. */
public interface Signing {
  /** Where nobody signs. */
  Signing NONE = new Unsigned();

  /** Whether this peer signs what it writes. */
  boolean signs();

  /** What proves that this peer has said this. */
  Bytes sign(List<Bytes> words);

  /** Whether what is told in a member's name counts only if it has signed it. */
  boolean needs(String member);

  /** Whether a member that signs has said this. */
  boolean signed(String member, List<Bytes> words, Bytes value);
}
