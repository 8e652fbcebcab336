package io.gossip.node;

import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The members that are present, including this one. It receives each event before the listeners
 * that read it. Used on the node's context only.
 */
@NullMarked
final class PresentMembers implements NodeListener {
  private final Set<String> present = new HashSet<>();
  private String run = "";
  private String self = "";

  @Override
  public void changed(MemberEvent event) {
    // A peer that replaces its name starts with a new member list.
    if (!event.run().equals(run)) {
      run = event.run();
      present.clear();
    }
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

  boolean contains(String member) {
    return present.contains(member);
  }

  /** Returns this member's name, which is empty before its first event. */
  String self() {
    return self;
  }
}
