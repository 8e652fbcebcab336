package io.gossip.core.serf;

import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.EventSummary;
import io.gossip.core.message.serf.EventSummary.Block;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.serf.EventBuffer.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Repairs the losses of a burst, which passes through Serf's window before any other repair can
 * begin. While a peer has a history, it sends a summary to a random peer twice a second, and that
 * peer responds with the blocks of events that seem to be incomplete.
 */
final class HistoryRepair {
  private static final long ROUND_MILLIS = 500;

  /** Younger events may still be on their way, and would make every summary differ. */
  private static final long SPREAD_MILLIS = 500;

  /** A response ends with the block that reaches this size. The next round continues it. */
  private static final int RESPONSE_BYTES = 4 << 20;

  private static final int EVENTS_PER_MESSAGE = 4_096;

  /** Bounds the work if many peers ask at once. They ask another peer in their next round. */
  private static final long RESPONSE_PAUSE_MILLIS = 200;

  private final Ground ground;
  private final EventBuffer buffer;
  private boolean scheduled;
  private long nextResponseAt = Long.MIN_VALUE;

  HistoryRepair(Ground ground, EventBuffer buffer) {
    this.ground = ground;
    this.buffer = buffer;
  }

  /** Sets the timer if there is a history. Call it whenever the buffer has advanced. */
  void schedule(SerfEffects out) {
    if (!scheduled && buffer.hasHistory()) {
      scheduled = true;
      out.wakeAfter(ROUND_MILLIS, new SerfWakeup.HistoryDue());
    }
  }

  /** Sends a summary of the events that should have arrived by now. */
  void due(long now, SerfEffects out) {
    scheduled = false;
    schedule(out);
    long from = buffer.floor();
    long until = buffer.timeAt(now - SPREAD_MILLIS);
    if (!buffer.hasHistory() || until <= from) {
      return;
    }
    EventSummary summary = EventSummary.of(ground.self(), from, until, this::summarize);
    UserMessage message = new UserMessage(ground.codec().encode(summary));
    ground.door().anyAnnounced().ifPresent(to -> ground.door().sendAnyway(to, message, out));
  }

  private Block summarize(long from, long until) {
    int count = 0;
    long hash = 0;
    long senders = 0;
    EventBuffer.Key previous = null;
    for (Entry entry : buffer.between(from, until)) {
      if (!entry.key.anonymous().equals(previous)) {
        count++;
        hash += entry.key.hash();
      }
      previous = entry.key.anonymous();
      senders += entry.key.sender();
    }
    return new Block(count, hash, senders);
  }

  /** Sends a peer the events of the blocks in which it lacks some. */
  void respond(long now, EventSummary summary, SerfEffects out) {
    MemberRecord member = ground.door().member(now, summary.member());
    if (member == null || !member.state().present() || now < nextResponseAt) {
      return;
    }
    List<Entry> lacking = lacking(summary);
    if (!lacking.isEmpty()) {
      nextResponseAt = now + RESPONSE_PAUSE_MILLIS;
    }
    for (int start = 0; start < lacking.size(); start += EVENTS_PER_MESSAGE) {
      List<Entry> part =
          lacking.subList(start, Math.min(lacking.size(), start + EVENTS_PER_MESSAGE));
      ground.door().sendOverStream(member.address(), ground.codec().encode(state(now, part)), out);
    }
  }

  /** If both peers lack events of a block, the one with fewer catches up first. */
  private List<Entry> lacking(EventSummary summary) {
    List<Entry> lacking = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < summary.blocks().size() && bytes < RESPONSE_BYTES; i++) {
      Block theirs = summary.blocks().get(i);
      Block own = summarize(summary.start(i), summary.start(i + 1));
      boolean otherSenders =
          own.senders() != 0 && theirs.senders() != 0 && own.senders() != theirs.senders();
      if (own.count() >= theirs.count() && (own.hash() != theirs.hash() || otherSenders)) {
        Collection<Entry> block = buffer.between(summary.start(i), summary.start(i + 1));
        lacking.addAll(block);
        bytes += block.stream().mapToLong(Entry::size).sum();
      }
    }
    return lacking;
  }

  /** A receiver takes each event's time from its slot, and ignores the slot's place in the ring. */
  private static SerfPushPull state(long now, List<Entry> entries) {
    List<Slot> slots = new ArrayList<>();
    for (Entry entry : entries) {
      List<Event> alone = List.of(entry.withAge(now));
      slots.add(new Slot(slots.size(), entry.key.time(), alone));
    }
    return new SerfPushPull(0, List.of(), List.of(), 0, 0, slots.size(), slots);
  }
}
