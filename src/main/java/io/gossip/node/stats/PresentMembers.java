package io.gossip.node.stats;

import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The members that are present, including this one. */
@NullMarked
final class PresentMembers {
  private final Set<String> present = new HashSet<>();

  private String self = "";

  void changed(MemberEvent event) {
    String name = event.member().name();
    if (event.member().self()) {
      self = name;
    }
    if (event.type() != MemberEventType.REAP && event.member().state().present()) {
      present.add(name);
    } else {
      present.remove(name);
    }
  }

  boolean accompanied() {
    return present.size() > (present.contains(self) ? 1 : 0);
  }

  boolean contains(String member) {
    return present.contains(member);
  }

  /** Returns this member's name, which is empty before its first event. */
  String self() {
    return self;
  }
}
