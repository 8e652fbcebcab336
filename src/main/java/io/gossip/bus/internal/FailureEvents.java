package io.gossip.bus.internal;

import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Selects the events that tell of failures, so that no number of other events can displace them.
 * The starts of the observer are selected too, because no duration may span one.
 */
@NullMarked
public final class FailureEvents {
  /** The number of failures that {@code why} shows before a member's newest events. */
  public static final int MAX_IN_WHY = 20;

  private FailureEvents() {}

  /** Whether the event is a failure or a start of the observer. Limits count these events. */
  public static boolean counts(MemberEvent event) {
    return event.type() == MemberEventType.FAILED
        || (event.type() == MemberEventType.JOIN && event.member().self());
  }

  /**
   * The newest failures and starts, each with the suspicion or leave just before it and the
   * member's next change of state. The events and the result are oldest first.
   */
  public static List<MemberEvent> select(List<MemberEvent> events, int limit) {
    long excess = events.stream().filter(FailureEvents::counts).count() - limit;
    BitSet selected = new BitSet();
    Map<String, Integer> previous = new HashMap<>();
    Set<String> open = new HashSet<>();
    for (int i = 0; i < events.size(); i++) {
      MemberEvent event = events.get(i);
      String name = event.member().name();
      Integer before = previous.put(name, i);
      if (event.type() != MemberEventType.UPDATE && open.remove(name)) {
        selected.set(i);
      }
      if (counts(event) && excess-- <= 0) {
        selected.set(i);
        open.add(name);
        if (before != null && leadsUp(events.get(before))) {
          selected.set(before);
        }
      }
    }
    return selected.stream().mapToObj(events::get).toList();
  }

  private static boolean leadsUp(MemberEvent event) {
    return event.type() == MemberEventType.SUSPECT || event.type() == MemberEventType.LEAVE;
  }
}
