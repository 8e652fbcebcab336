package io.gossip.core.peer;

import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Newest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The members that most recently responded to this peer's probes. */
final class Responders {
  private static final int REMEMBERED = 32;

  /** Members of each kind that {@link #likeliest} returns. */
  private static final int EACH = 2;

  private final LayerDoor door;

  /** Time of each member's last response, the oldest first. */
  private final Map<String, Long> respondedAt = Newest.added(REMEMBERED);

  Responders(LayerDoor door) {
    this.door = door;
  }

  void responded(long now, String name) {
    respondedAt.remove(name);
    respondedAt.put(name, now);
  }

  /** Time of the member's last response, or {@link Long#MIN_VALUE} if it is not remembered. */
  long respondedAt(String name) {
    return respondedAt.getOrDefault(name, Long.MIN_VALUE);
  }

  /**
   * The members that are most likely to respond now: the latest responders, and those that have
   * been alive the longest, since the latest may be short-lived pods.
   */
  List<MemberRecord> likeliest(long now) {
    List<MemberRecord> alive = new ArrayList<>(door.presentMembers(now));
    alive.removeIf(
        member -> member.state() != MemberState.ALIVE || member.name().equals(door.self()));
    Map<String, MemberRecord> chosen = new LinkedHashMap<>();
    Comparator<MemberRecord> byResponse =
        Comparator.comparingLong(member -> respondedAt(member.name()));
    for (Comparator<MemberRecord> order :
        List.of(byResponse.reversed(), Comparator.comparingLong(MemberRecord::since))) {
      alive.stream().sorted(order).limit(EACH).forEach(each -> chosen.put(each.name(), each));
    }
    return List.copyOf(chosen.values());
  }
}
