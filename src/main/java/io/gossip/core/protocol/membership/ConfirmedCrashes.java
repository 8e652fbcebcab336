package io.gossip.core.protocol.membership;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.Dead;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.internal.Newest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Passes the confirmation of a crash on with its failure declaration. Without it, a member that has
 * missed a suspicion could not tell a crash from a cut, and would skip the lease of a live process.
 */
@NullMarked
final class ConfirmedCrashes {
  private static final int MAX_REMEMBERED = 64;
  private static final Announcement CONFIRMED = Announcement.of(new RefusalSeen(true, true));

  private final Map<String, Dead> latest = Newest.added(MAX_REMEMBERED);

  /** Returns the declaration of a crash that this peer has confirmed. */
  Dead confirm(Entry member, String self) {
    Dead claim = new Dead(member.incarnation(), member.name(), self, CONFIRMED);
    latest.put(member.name(), claim);
    return claim;
  }

  /** Notes a declaration, and returns the refusal that it reports, if any. */
  List<Attempt> received(long now, Dead claim) {
    RefusalSeen seen = claim.announcement().field(RefusalSeen.class);
    if (seen == null || !seen.refused()) {
      latest.remove(claim.node());
      return List.of();
    }
    latest.put(claim.node(), claim);
    return List.of(
        new Attempt(now, Evidence.Way.CONNECT, claim.from(), Evidence.Outcome.REFUSED, 0));
  }

  /** Returns the declaration for a peer that has missed the failure of a member. */
  Dead repeat(Entry member, String self) {
    Dead known = latest.get(member.name());
    return known != null && known.incarnation() == member.incarnation()
        ? known
        : new Dead(member.incarnation(), member.name(), self);
  }
}
