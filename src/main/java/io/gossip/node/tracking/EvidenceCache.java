package io.gossip.node.tracking;

import io.gossip.bus.Testimony;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.Newest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What this peer can say of members when others ask: the last change of each with its evidence. */
public final class EvidenceCache {
  /** Members of which a change is remembered, those that changed last. */
  static final int KEPT = 256;

  private final Map<String, MemberEvent> last = Newest.added(KEPT);

  public void changed(MemberEvent event) {
    String name = event.member().name();
    last.remove(name);
    if (event.type() != MemberEventType.REAP && !event.evidence().equals(Evidence.NONE)) {
      last.put(name, event);
    }
  }

  /** Who has said something of it that we have heard: the accuser, those who agreed, the last. */
  public List<String> namedIn(String name) {
    MemberEvent event = last.get(name);
    if (event == null) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    event
        .evidence()
        .accusation()
        .ifPresent(
            accusation -> {
              names.add(accusation.accuser());
              names.addAll(accusation.confirmers());
            });
    names.add(event.evidence().by());
    return names;
  }

  /** Of a member as it is listed now. */
  public Testimony of(Member member) {
    MemberEvent event = last.get(member.name());
    return event == null || event.member().state() != member.state()
        ? Testimony.of(member)
        : new Testimony(member.state(), member.since(), event.reason(), event.evidence());
  }
}
