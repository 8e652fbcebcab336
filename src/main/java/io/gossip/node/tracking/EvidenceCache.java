package io.gossip.node.tracking;

import io.gossip.bus.Testimony;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Newest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The last state change of each member with its evidence, for the queries of other members. */
public final class EvidenceCache {
  /** The number of most recently changed members that are remembered. */
  static final int KEPT = 256;

  /** The parts of an event that a testimony needs. */
  private record Change(MemberState state, String reason, Evidence evidence) {}

  private final Map<String, Change> last = Newest.added(KEPT);

  public void changed(MemberEvent event) {
    String name = event.member().name();
    last.remove(name);
    if (event.type() != MemberEventType.REAP && !event.evidence().equals(Evidence.NONE)) {
      last.put(name, new Change(event.member().state(), event.reason(), event.evidence()));
    }
  }

  /**
   * The members involved in the last change: the accuser, the confirmers and the sender of the
   * claim.
   */
  public List<String> namedIn(String name) {
    Change change = last.get(name);
    if (change == null) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    change
        .evidence()
        .accusation()
        .ifPresent(
            accusation -> {
              names.add(accusation.accuser());
              names.addAll(accusation.confirmers());
            });
    names.add(change.evidence().by());
    return Collections.unmodifiableList(names);
  }

  /**
   * The report about a member. It includes the evidence only if that concerns the current state.
   */
  public Testimony of(Member member) {
    Change change = last.get(member.name());
    return change == null || change.state() != member.state()
        ? Testimony.of(member)
        : new Testimony(member.state(), member.since(), change.reason(), change.evidence());
  }
}
