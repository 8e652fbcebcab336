package io.gossip.core.wire;

import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.SerfMessage;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.LatestEvent;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.SerfPushPull.StatusTime;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.List;

/** Reads Serf's part of a push/pull (serf §5). */
final class SerfStateReader {
  private final MsgpackReader in;
  private long memberTime;
  private long eventTime;
  private long queryTime;
  private final List<StatusTime> statusTimes = new ArrayList<>();
  private final List<String> left = new ArrayList<>();
  private int slots;
  private final List<Slot> events = new ArrayList<>();
  private int eventCount;
  private final List<LatestEvent> senders = new ArrayList<>();

  SerfStateReader(MsgpackReader in) {
    this.in = in;
  }

  SerfMessage read() throws DecodeException {
    for (int keys = in.mapHeader(); keys > 0; keys--) {
      switch (in.key()) {
        case "LTime" -> memberTime = in.unsigned64();
        case "EventLTime" -> eventTime = in.unsigned64();
        case "QueryLTime" -> queryTime = in.unsigned64();
        case "StatusLTimes" -> statusTimes();
        case "LeftMembers" -> left();
        case "Events" -> slots();
        case SerfCodec.SENDERS -> senders();
        case EventSummaryCodec.KEY -> {
          return EventSummaryCodec.read(in, keys - 1);
        }
        default -> in.skip();
      }
    }
    return new SerfPushPull(
        memberTime, statusTimes, left, eventTime, queryTime, slots, events, senders);
  }

  private void senders() throws DecodeException {
    senders.clear();
    int values = bounded(in.arrayHeader(), 2 * WireLimits.SERF_SENDERS);
    if (values % 2 != 0) {
      throw new DecodeException(DropReason.MALFORMED);
    }
    for (int pairs = values / 2; pairs > 0; pairs--) {
      senders.add(new LatestEvent(in.unsigned(Long.MAX_VALUE), EventIdCodec.read(in)));
    }
  }

  /** A name that is no text, or too long, is left out alone: others must not suffer from it. */
  private void statusTimes() throws DecodeException {
    statusTimes.clear();
    for (int names = bounded(in.mapHeader(), WireLimits.SERF_MEMBERS); names > 0; names--) {
      String name = name(WireLimits.NAME);
      long time = in.unsigned64();
      if (name != null) {
        statusTimes.add(new StatusTime(name, time));
      }
    }
  }

  private void left() throws DecodeException {
    left.clear();
    for (int names = bounded(in.arrayHeader(), WireLimits.SERF_MEMBERS); names > 0; names--) {
      String name = name(WireLimits.NAME);
      if (name != null) {
        left.add(name);
      }
    }
  }

  /** {@code null} for what is no text, or too long. */
  private String name(int limit) throws DecodeException {
    return in.anyText(limit).orElse(null);
  }

  private void slots() throws DecodeException {
    events.clear();
    slots = bounded(in.arrayHeader(), WireLimits.SERF_SLOTS);
    for (int index = 0; index < slots; index++) {
      if (!in.nil()) {
        events.add(slot(index));
      }
    }
  }

  private Slot slot(int index) throws DecodeException {
    long time = 0;
    List<Event> happened = new ArrayList<>();
    for (int keys = in.mapHeader(); keys > 0; keys--) {
      switch (in.key()) {
        case "LTime" -> time = in.unsigned64();
        case "Events" -> happened = events();
        default -> in.skip();
      }
    }
    return new Slot(index, time, happened);
  }

  private List<Event> events() throws DecodeException {
    int count = in.arrayHeader();
    eventCount = bounded(eventCount + count, WireLimits.SERF_EVENTS);
    List<Event> happened = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      Event event = event();
      if (event != null) {
        happened.add(event);
      }
    }
    return happened;
  }

  /** An event whose name is no text is left out alone, as {@code null}. */
  private Event event() throws DecodeException {
    String name = "";
    Bytes payload = Bytes.NIL;
    long age = Event.UNKNOWN_AGE;
    EventId id = EventId.NONE;
    for (int keys = in.mapHeader(); keys > 0; keys--) {
      switch (in.key()) {
        case SerfCodec.AGE -> age = in.unsigned(Long.MAX_VALUE);
        case EventIdCodec.KEY -> id = EventIdCodec.read(in);
        case "Name" -> name = name(WireLimits.SERF_TEXT);
        case "Payload" -> payload = in.bytes(WireLimits.PACKET);
        default -> in.skip();
      }
    }
    return name == null ? null : new Event(name, payload, age, id);
  }

  private static int bounded(int count, int limit) throws DecodeException {
    if (count < 0 || count > limit) {
      throw new DecodeException(DropReason.TOO_MANY);
    }
    return count;
  }
}
