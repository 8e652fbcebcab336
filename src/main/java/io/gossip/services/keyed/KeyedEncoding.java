package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import java.util.Optional;

/** The formats of a keyed service in shared state and in shared data. */
public interface KeyedEncoding {
  Bytes encode(String service, Announcement announcement);

  /** Returns empty for a removed entry, and for any entry that is not an announcement. */
  Optional<Announcement> decode(StateEntry entry);

  String encodeRoster(Roster roster);

  Roster decodeRoster(String stored);
}
