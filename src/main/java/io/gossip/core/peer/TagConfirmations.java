package io.gossip.core.peer;

import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Millis;
import io.gossip.member.internal.Newest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks which members have this peer's current tags. Each is sent the alive message again,
 * followed by a ping in the same packet, so that the ack confirms both. This works with every
 * implementation of the protocol.
 */
final class TagConfirmations {
  private static final long RESEND_MILLIS = 50;

  /** The limit on members per round, because their acks all arrive at once. */
  private static final int BATCH = 256;

  private final LayerDoor door;
  private final List<Awaited> awaited = new ArrayList<>();

  /** The recent unanswered pings by sequence number, each with the waits that its ack confirms. */
  private final Map<Long, Told> told = Newest.added(64 * BATCH);

  private boolean waking;

  private record Awaited(long token, long until, Set<String> missing) {}

  private record Told(String member, List<Awaited> waits) {}

  TagConfirmations(LayerDoor door) {
    this.door = door;
  }

  /**
   * Waits until all present members have confirmed.
   *
   * @param token the token that {@code confirmed} will report
   * @return false if there is no other member; {@code confirmed} is then not called
   */
  boolean await(long now, long token, long millis, Door out) {
    Set<String> missing = new TreeSet<>();
    for (MemberRecord member : door.presentMembers(now)) {
      if (!member.name().equals(door.self())) {
        missing.add(member.name());
      }
    }
    if (!missing.isEmpty()) {
      awaited.add(new Awaited(token, Millis.plus(now, millis), missing));
      tell(out);
    }
    return !missing.isEmpty();
  }

  /** The clock was set forward: the remaining waiting times stay as they were. */
  void clockSet(long by) {
    awaited.replaceAll(
        wait -> new Awaited(wait.token(), Millis.plus(wait.until(), by), wait.missing()));
  }

  private void tell(Door out) {
    Map<String, List<Awaited>> silent = new HashMap<>();
    for (Awaited wait : awaited) {
      for (String member : wait.missing()) {
        silent.computeIfAbsent(member, name -> new ArrayList<>()).add(wait);
      }
    }
    silent.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .limit(BATCH)
        .forEach(
            each ->
                told.put(
                    door.tellOwnClaim(each.getKey(), out),
                    new Told(each.getKey(), each.getValue())));
    if (!waking && !awaited.isEmpty()) {
      waking = true;
      out.wakeAfter(RESEND_MILLIS, new TagsWakeup());
    }
  }

  /** Handles an ack, which may belong to one of these pings. */
  void acked(long seqNo, Door out) {
    Told answered = told.remove(seqNo);
    if (answered != null) {
      answered.waits().forEach(wait -> wait.missing().remove(answered.member()));
      endComplete(out);
    }
  }

  private void endComplete(Door out) {
    for (Awaited wait : List.copyOf(awaited)) {
      if (wait.missing().isEmpty()) {
        awaited.remove(wait);
        out.confirmed(wait.token(), List.of());
      }
    }
    if (awaited.isEmpty()) {
      told.clear();
    }
  }

  /**
   * Ends the waits that have timed out, and retries the others. Departed members no longer count.
   */
  void due(long now, Door out) {
    waking = false;
    for (Awaited wait : List.copyOf(awaited)) {
      wait.missing().removeIf(name -> !door.present(name));
      if (!wait.missing().isEmpty() && wait.until() <= now) {
        awaited.remove(wait);
        out.confirmed(wait.token(), List.copyOf(wait.missing()));
      }
    }
    endComplete(out);
    tell(out);
  }
}
