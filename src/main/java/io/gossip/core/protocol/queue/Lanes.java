package io.gossip.core.protocol.queue;

import io.gossip.core.message.Encoded;
import io.gossip.core.protocol.Lane;
import java.util.ArrayList;
import java.util.List;

/**
 * Queues for the messages of the layer above, drained in the order of {@link Lane} after the
 * membership rumours. They never replace each other.
 */
public final class Lanes {
  /** Beyond this many messages a lane forgets the ones that it has sent most often. */
  public static final int MAX_DEPTH = 4096;

  private static final List<Lane> LANES = List.of(Lane.values());

  private final List<BroadcastQueue> queues = new ArrayList<>();
  private long lastName;

  public Lanes() {
    for (int i = 0; i < LANES.size(); i++) {
      queues.add(new BroadcastQueue());
    }
  }

  /** Returns the key under which it is queued. */
  public String add(Lane lane, Encoded message) {
    return add(lane, Long.toString(++lastName), message);
  }

  /** Queues a message in place of an older one of the same name. */
  public String add(Lane lane, String name, Encoded message) {
    BroadcastQueue queue = queues.get(lane.ordinal());
    queue.add(name, message);
    if (queue.size() > MAX_DEPTH) {
      queue.forgetMostSent();
    }
    return name;
  }

  /** Whether another message would displace one that has never been sent. */
  public boolean full(Lane lane) {
    return queue(lane).unsent() >= MAX_DEPTH;
  }

  public BroadcastQueue queue(Lane lane) {
    return queues.get(lane.ordinal());
  }

  /** Queues the intent of a member to leave, in place of an older one. */
  public String addLeave(String member, Encoded message) {
    return add(Lane.INTENT, leaveOf(member), message);
  }

  /** Whether the intent of a member to leave still has to be sent. */
  public boolean leaveWaits(String member) {
    return queues.get(Lane.INTENT.ordinal()).holds(leaveOf(member));
  }

  private static String leaveOf(String member) {
    return "leave of " + member;
  }

  public boolean isEmpty() {
    for (BroadcastQueue queue : queues) {
      if (!queue.isEmpty()) {
        return false;
      }
    }
    return true;
  }

  public int size() {
    int size = 0;
    for (BroadcastQueue queue : queues) {
      size += queue.size();
    }
    return size;
  }

  public boolean isEmpty(Lane lane) {
    return queues.get(lane.ordinal()).isEmpty();
  }

  /** Drops all but what travels in no wave. */
  public void clear() {
    for (Lane lane : LANES) {
      if (lane != Lane.STATE) {
        clear(lane);
      }
    }
  }

  public void clear(Lane lane) {
    queue(lane).clear();
  }

  /**
   * Picks messages for one packet.
   *
   * @param notices whether it goes to one of ours
   */
  public List<Encoded> take(int overhead, int room, int limit, boolean notices) {
    List<Encoded> picked = new ArrayList<>();
    int free = room;
    for (Lane lane : LANES) {
      if (lane.compareTo(Lane.NOTICE) >= 0 && !notices) {
        continue;
      }
      for (Encoded message : queues.get(lane.ordinal()).take(overhead, free, limit)) {
        picked.add(message);
        free -= overhead + message.size();
      }
    }
    return picked;
  }
}
