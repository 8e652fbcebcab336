package io.gossip.core.message.serf;

import io.gossip.member.Bytes;
import java.util.List;

/**
 * Serf's part of an exchange of full state (type 2, the user state of a push/pull).
 *
 * @param memberTime next time of the member clock
 * @param statusTimes time of the last intent of every known member
 * @param left members that have left
 * @param eventTime next time of the event clock
 * @param queryTime next time of the query clock
 * @param slots size of the ring of recent events; Serf has 512
 * @param events the slots of the ring that are taken, by ascending index
 * @param senders the latest event of each sender among those that have left the ring
 */
public record SerfPushPull(
    long memberTime,
    List<StatusTime> statusTimes,
    List<String> left,
    long eventTime,
    long queryTime,
    int slots,
    List<Slot> events,
    List<LatestEvent> senders)
    implements SerfMessage {
  public SerfPushPull {
    statusTimes = List.copyOf(statusTimes);
    left = List.copyOf(left);
    events = List.copyOf(events);
    senders = List.copyOf(senders);
  }

  /** A state without {@link #senders}, as Serf agents send it. */
  public SerfPushPull(
      long memberTime,
      List<StatusTime> statusTimes,
      List<String> left,
      long eventTime,
      long queryTime,
      int slots,
      List<Slot> events) {
    this(memberTime, statusTimes, left, eventTime, queryTime, slots, events, List.of());
  }

  /** The Lamport time and the ID of an event. */
  public record LatestEvent(long time, EventId id) {}

  /** When the last intent of a member was. */
  public record StatusTime(String name, long time) {}

  /**
   * All events of one time.
   *
   * @param index in the ring, from 0
   */
  public record Slot(int index, long time, List<Event> events) {
    public Slot {
      events = List.copyOf(events);
    }
  }

  /**
   * An event without its time.
   *
   * @param ageMillis since it was sent, as far as our peers know; {@link #UNKNOWN_AGE} from agents
   */
  public record Event(String name, Bytes payload, long ageMillis, EventId id) {
    public static final long UNKNOWN_AGE = -1;
  }

  @Override
  public void deliverTo(Receiver receiver) {
    receiver.onSerfPushPull(this);
  }
}
