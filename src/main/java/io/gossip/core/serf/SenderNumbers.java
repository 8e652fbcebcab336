package io.gossip.core.serf;

import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.SerfPushPull.LatestEvent;
import io.gossip.core.protocol.Hash64;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds missed user events by the gaps in each sender's numbers. Lamport times do not show a loss
 * if other events have the same times, as they do on both sides of a partition.
 *
 * <p>A sender's last events leave no gap. Peers therefore tell each other the latest event of each
 * sender that has left the window.
 */
@NullMarked
final class SenderNumbers {
  /** The senders whose latest events are the oldest are forgotten first. */
  private static final int MAX_SENDERS = 1_024;

  private static final class Sender {
    final long key;
    LatestEvent latest;

    /** The last event that has been accounted for. */
    @Nullable LatestEvent checked;

    Sender(long key, LatestEvent latest) {
      this.key = key;
      this.latest = latest;
    }

    long hash() {
      return new Hash64().add(key).add(latest.id().number()).value();
    }
  }

  private static final Comparator<Sender> OLDEST_FIRST =
      Comparator.<Sender>comparingLong(sender -> sender.latest.time())
          .thenComparingLong(sender -> sender.key);

  private final Map<Long, Sender> senders = new LinkedHashMap<>();

  /** The senders whose latest event has not been accounted for. */
  private final Set<Sender> unchecked = new LinkedHashSet<>();

  private long digest;

  /** Events before this time do not concern this peer. */
  private long beginning = 1;

  /** A sender whose first event is before this time may have been forgotten. */
  private long horizon;

  /** The time of the last event without an ID, which may be the one that a gap lacks. */
  private long anonymousTime = -1;

  /** One number for the run that has sent an event; 0 only for an event without an ID. */
  static long sender(EventId id) {
    return id.missing() ? 0 : new Hash64().add(id.run()).add(id.firstTime()).value() | 1;
  }

  /** Ignores the events before this Lamport time. */
  void beginAt(long time) {
    beginning = Math.max(beginning, time);
  }

  /** Records that an event exists before the window, whether or not this peer has it. */
  void exists(long time, EventId id) {
    // Each event of a sender has a later time than the one before.
    if (id.missing() || id.number() - 1 > time - id.firstTime() || time < horizon) {
      return;
    }
    long key = sender(id);
    LatestEvent event = new LatestEvent(time, id);
    Sender sender = senders.get(key);
    if (sender == null) {
      sender = new Sender(key, event);
      senders.put(key, sender);
    } else if (id.number() > sender.latest.id().number()) {
      digest -= sender.hash();
      sender.latest = event;
    } else {
      return;
    }
    digest += sender.hash();
    if (time < beginning) {
      sender.checked = event;
    } else {
      unchecked.add(sender);
    }
    if (senders.size() > MAX_SENDERS) {
      forget(Collections.min(senders.values(), OLDEST_FIRST));
    }
  }

  private void forget(Sender sender) {
    senders.remove(sender.key);
    unchecked.remove(sender);
    digest -= sender.hash();
    horizon = sender.latest.time() + 1;
  }

  /**
   * Accounts for an event that this peer has had, and returns the gap before it. Events must be
   * passed in order, after {@link #exists}.
   */
  long received(long time, EventId id) {
    if (id.missing()) {
      anonymousTime = time;
      return 0;
    }
    Sender sender = senders.get(sender(id));
    return sender == null ? 0 : check(sender, new LatestEvent(time, id), 1);
  }

  /** Returns the number of further events that exist below the floor and were not received. */
  long lostBelow(long floor) {
    long lost = 0;
    for (Sender sender : List.copyOf(unchecked)) {
      if (sender.latest.time() < floor) {
        lost += check(sender, sender.latest, 0);
        unchecked.remove(sender);
      }
    }
    return lost;
  }

  private long check(Sender sender, LatestEvent event, int received) {
    LatestEvent before = sender.checked;
    EventId id = event.id();
    if (before != null && id.number() <= before.id().number()) {
      return 0;
    }
    sender.checked = event;
    long gapTime = before == null ? id.firstTime() : before.time();
    if (event.time() < beginning || anonymousTime >= gapTime) {
      return 0;
    }
    if (before != null) {
      return id.number() - before.id().number() - received;
    }
    return (id.firstTime() >= Math.max(beginning, horizon) ? id.number() : 1) - received;
  }

  List<LatestEvent> latest() {
    return senders.values().stream().map(sender -> sender.latest).toList();
  }

  /** One number for {@link #latest}; 0 if it is empty. */
  long digest() {
    return digest;
  }
}
