package io.gossip.services.singleton;

import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import java.util.Optional;

/** The format of the state values of elections and singletons. */
public interface Encoding {
  /** Returns the value with which a member enters an election without consensus. */
  Bytes candidacy();

  /** Whether an entry of an election's key is a candidacy. */
  boolean isCandidacy(StateEntry entry);

  Bytes encode(Marker marker);

  /** Reads an entry. The result is empty if it is not a marker, such as an application's key. */
  Optional<Marker> decode(StateEntry entry);
}
