package io.gossip.core.state;

import io.gossip.member.Bytes;
import java.util.List;

/** Gives shared state access to the members' signing keys. */
public interface Signing {
  /** For a peer without signatures. */
  Signing NONE = new Unsigned();

  /** Whether this peer signs what it writes. */
  boolean signs();

  /** Returns this peer's signature of the parts. */
  Bytes sign(List<Bytes> words);

  /** Whether state in this member's name must carry its signature. */
  boolean needs(String member);

  /** Verifies a member's signature of the parts. */
  boolean signed(String member, List<Bytes> words, Bytes value);
}
