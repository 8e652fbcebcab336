package io.gossip.core.serf;

import io.gossip.core.protocol.LayerDoor;
import io.gossip.member.MemberState;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether this peer's event clock is current. After a pause or a cut, it may be so far
 * behind that the members would drop a new event. A push/pull must then show their clocks first.
 *
 * <p>Only a prompt response counts, because whatever waited in a socket during a pause is old. For
 * the same reason, the check does not rely on a late timer: a call may be served before it.
 */
@NullMarked
final class ClockCheck {
  /** Shorter than the shortest history of the {@link EventBuffer}. */
  private static final long MIN_SILENCE_MILLIS = 3_000;

  private static final int SILENT_PROBES = 3;

  /** One of them may have been paused too. */
  private static final int MEMBERS_ASKED = 3;

  /** If TCP is blocked, the packets of this many rounds have to show the clock instead. */
  private static final int MAX_ROUNDS_IN_CONTACT = 2;

  private final LayerDoor door;
  private final Set<Long> asked = new HashSet<>();
  private long contactAt;
  private boolean doubtful;
  private boolean asking;
  private long askedAt;
  private boolean answered;
  private int roundsInContact;

  ClockCheck(LayerDoor door) {
    this.door = door;
  }

  /** This peer has joined a cluster, or starts as a member of one. */
  void confirm(long now) {
    contactAt = now;
    doubtful = false;
    asking = false;
    roundsInContact = 0;
    asked.clear();
  }

  /** Called after every input. */
  void update(long now) {
    if (door.others() > 0 && silent(now)) {
      doubtful = true;
      roundsInContact = 0;
    }
    // A peer that is alone or has left sends no probes, so only a gap between inputs counts.
    boolean probes = door.others() > 0 && door.state(door.self()) != MemberState.LEFT;
    contactAt = probes ? Math.max(contactAt, door.contactAt()) : now;
  }

  /** Whether this peer has been paused or cut off since its clock was last confirmed. */
  boolean doubtful() {
    return doubtful;
  }

  /** Whether an event may be given its time. If not, this asks members for their clocks. */
  boolean current(long now, SerfEffects out) {
    if (door.others() == 0 || (!doubtful && !door.seeking())) {
      return true;
    }
    if (asking && now - askedAt < silenceMillis()) {
      if (!answered || (!asked.isEmpty() && now - askedAt < door.probing().timeoutMillis())) {
        return false;
      }
      confirm(now);
      return true;
    }
    if (roundsInContact >= MAX_ROUNDS_IN_CONTACT) {
      doubtful = false;
      return true;
    }
    ask(now, out);
    return false;
  }

  private void ask(long now, SerfEffects out) {
    roundsInContact += silent(now) ? 0 : 1;
    asking = true;
    askedAt = now;
    answered = false;
    asked.clear();
    // A peer that has not joined must check its name first, and the join shows the clock.
    if (!door.seeking()) {
      asked.addAll(door.pushPull(MEMBERS_ASKED, out));
    }
  }

  void pushPullEnded(long token, boolean merged) {
    answered |= asked.remove(token) && merged;
  }

  private boolean silent(long now) {
    return now - contactAt > silenceMillis();
  }

  private long silenceMillis() {
    return Math.max(MIN_SILENCE_MILLIS, SILENT_PROBES * door.probing().intervalMillis());
  }
}
