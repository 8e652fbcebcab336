package io.gossip.core.peer;

import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.state.States;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.StateVersion;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Starts a repair for members that have missed state in an outage without knowing it, and that
 * therefore do not {@linkplain StateCatchUp catch up}.
 */
@NullMarked
final class MissedWrites {
  private static final int SILENT_PROBES = 3;

  private final LayerDoor door;
  private final States states;
  private final StateRepair repair;

  /** The failed members whose suspicion this peer has raised. */
  private final Set<String> accused = new HashSet<>();

  private @Nullable MemberAddress returned;
  private long contactAt = Long.MIN_VALUE;
  private StateVersion versionAtContact = StateVersion.ZERO;

  MissedWrites(LayerDoor door, States states, StateRepair repair) {
    this.door = door;
    this.states = states;
    this.repair = repair;
  }

  /**
   * Notes the return of a member. If a late refutation of the suspicion has caused it, the member
   * never learns of its failure. Only the accuser acts, so that the cost does not grow with the
   * cluster.
   */
  void changed(MemberChange change) {
    String name = change.record().name();
    boolean wasAccused = accused.remove(name);
    if (change.type() == MemberEventType.FAILED && accuses(change)) {
      accused.add(name);
    } else if (change.type() == MemberEventType.ALIVE && wasAccused && door.announced(name)) {
      returned = change.record().address();
    }
  }

  private boolean accuses(MemberChange change) {
    return change
        .evidence()
        .accusation()
        .filter(each -> each.accuser().equals(door.self()))
        .isPresent();
  }

  /** Called after every input. */
  void update(long now, Door out) {
    if (returned != null) {
      repair.ask(now, returned, out);
      returned = null;
    }
    if (door.contactAt() != contactAt) {
      noticeContact(door.contactAt());
    }
  }

  /**
   * Announces what this peer wrote while no member responded. If all members were cut off, none was
   * suspected, and so none returns.
   */
  private void noticeContact(long time) {
    StateVersion version = states.known(door.self());
    if (contactAt != Long.MIN_VALUE
        && time - contactAt > SILENT_PROBES * door.probing().intervalMillis()
        && !version.equals(versionAtContact)) {
      repair.tell(door.self(), version);
    }
    contactAt = time;
    versionAtContact = version;
  }
}
