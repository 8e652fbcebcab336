package io.gossip.core.protocol.table;

import io.gossip.member.MemberAddress;
import io.gossip.member.internal.Newest;
import java.util.Map;

/**
 * The addresses that members, including this peer, have moved away from. Serf agents keep reporting
 * such an address until they have forgotten the member, and that is not a name conflict.
 */
public final class Moves {
  private static final int MAX_MOVES = 1_024;

  private record Place(String name, MemberAddress address) {}

  /** The last incarnation that a member had at each former address. */
  private final Map<Place, Long> former = Newest.added(MAX_MOVES);

  /** Call this before the entry changes. */
  public void record(Entry member, MemberAddress next) {
    former.remove(new Place(member.name(), next.folded()));
    record(member.name(), member.address(), member.incarnation());
  }

  /** Notes the last incarnation that a name had at an address. */
  public void record(String name, MemberAddress address, long incarnation) {
    former.put(new Place(name, address.folded()), incarnation);
  }

  /** Whether a claim describes a member as it was before it moved. */
  public boolean outdated(String name, MemberAddress address, long incarnation) {
    Long last = former.get(new Place(name, address.folded()));
    return last != null && incarnation <= last;
  }
}
