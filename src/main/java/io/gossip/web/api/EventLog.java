package io.gossip.web.api;

import io.gossip.bus.internal.MemberJson;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.MemberEvent;
import io.gossip.monitoring.health.history.HistoryStart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The last events of one run of the peer, as JSON texts and without a gap, so that a stream only
 * has to remember its place. Belongs to one event loop.
 */
public final class EventLog {
  private final String[] ring;
  private String run = "";
  private long seq;
  private long floor;

  /**
   * An empty log.
   *
   * @param kept how many events it holds, 1 or more
   */
  public EventLog(int kept) {
    ring = new String[kept];
  }

  /** Starts over where a list stands, unless it stands where the log does. */
  void listed(String listedRun, long listedSeq) {
    if (!run.equals(listedRun) || seq != listedSeq) {
      run = listedRun;
      seq = listedSeq;
      floor = listedSeq;
      Arrays.fill(ring, null);
    }
  }

  /** Adds the event after the last one. */
  void add(MemberEvent event) {
    if (!event.run().equals(run) || event.seq() != seq + 1) {
      listed(event.run(), event.seq() - 1);
    }
    seq = event.seq();
    ring[slot(seq)] = JsonFormat.text(MemberJson.encode(event));
    floor = Math.max(floor, seq - ring.length);
  }

  /** Whether every event after this one is here. */
  public boolean reaches(String fromRun, long since) {
    return run.equals(fromRun) && since >= floor && since <= seq;
  }

  /**
   * One event as JSON.
   *
   * @param number above {@link #floor}, at most {@link #seq}
   */
  public String event(long number) {
    return ring[slot(number)];
  }

  /** All events that are here, oldest first, for {@link #read}. */
  List<String> events() {
    List<String> events = new ArrayList<>();
    for (long number = floor + 1; number <= seq; number++) {
      events.add(event(number));
    }
    return events;
  }

  /** Takes some milliseconds for a full log: work for any thread but the event loop. */
  static List<MemberEvent> read(List<String> events) {
    return events.stream().map(text -> MemberJson.decodeEvent(JsonFormat.object(text))).toList();
  }

  /** Where the log begins, once it is so full that it drops events. */
  HistoryStart start() {
    return floor > 0 && seq - floor == ring.length
        ? new HistoryStart(read(List.of(event(floor + 1))).get(0).at())
        : HistoryStart.COMPLETE;
  }

  /** Empty before the peer was first heard of. */
  public String run() {
    return run;
  }

  /** Number of the last event. */
  public long seq() {
    return seq;
  }

  /** Number of the last event that is no longer here. */
  public long floor() {
    return floor;
  }

  private int slot(long number) {
    return (int) (number % ring.length);
  }
}
