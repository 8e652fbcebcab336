package io.gossip.core.serf;

import io.gossip.core.protocol.MemberRecord;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Repairs differences in the user events of vertx-gossip peers, such as those sent on the other
 * side of a partition. Each ack carries a digest of the events, and a peer with a different digest
 * is sent this peer's events. Serf agents send no digest and catch up through push/pulls.
 */
final class EventRepair {
  private static final long LOOK_MILLIS = 5_000;

  /**
   * Digests differ while events spread, so a repair waits for a quiet round, but for at most this
   * many.
   */
  private static final int MOST_RESTLESS = 3;

  /** The members that are repaired per round. They gossip the new events further. */
  private static final int TOLD = 2;

  /** A difference that this many attempts have not repaired is left until a digest changes. */
  private static final int MAX_ATTEMPTS = 3;

  private static final int MAX_MEMBERS = 1_024;

  private final Ground ground;
  private final UserEvents events;
  private final StateExchange exchange;
  private final Map<String, Difference> differing = new LinkedHashMap<>();
  private boolean started;
  private long before;
  private int restless;

  private record Difference(long ours, long theirs, int attempts, boolean fresh) {}

  EventRepair(Ground ground, UserEvents events, StateExchange exchange) {
    this.ground = ground;
    this.events = events;
    this.exchange = exchange;
  }

  /** Starts the periodic check, unless it is running. */
  void start(SerfEffects out) {
    if (!started) {
      started = true;
      out.wakeAfter(LOOK_MILLIS, new SerfWakeup.EventsDue());
    }
  }

  /** Records a member's digest, which is 0 if it has no events or sends no digest. */
  void heard(String member, long theirs) {
    long ours = events.digest();
    if (ours == theirs || ours == 0 || !ground.door().ours(member)) {
      differing.remove(member);
      return;
    }
    Difference known = differing.get(member);
    if (known == null && differing.size() >= MAX_MEMBERS) {
      return;
    }
    boolean same = known != null && known.ours() == ours && known.theirs() == theirs;
    int attempts = known != null && same ? known.attempts() : 0;
    differing.put(member, new Difference(ours, theirs, attempts, true));
  }

  /** Sends this peer's events to some of the members whose digests differ. */
  void due(long now, SerfEffects out) {
    out.wakeAfter(LOOK_MILLIS, new SerfWakeup.EventsDue());
    long ours = events.digest();
    restless = ours == before ? 0 : restless + 1;
    before = ours;
    if (restless > 0 && restless < MOST_RESTLESS) {
      return;
    }
    restless = 0;
    differing.keySet().removeIf(name -> !ground.door().present(name));
    int told = 0;
    for (Map.Entry<String, Difference> entry : differing.entrySet()) {
      Difference known = entry.getValue();
      if (told < TOLD && known.fresh() && known.attempts() < MAX_ATTEMPTS) {
        told++;
        entry.setValue(new Difference(known.ours(), known.theirs(), known.attempts() + 1, false));
        tell(now, entry.getKey(), out);
      }
    }
  }

  private void tell(long now, String name, SerfEffects out) {
    MemberRecord member = ground.door().member(now, name);
    if (member != null && member.state().present()) {
      ground.door().sendOverStream(member.address(), exchange.eventsAlone(), out);
    }
  }
}
