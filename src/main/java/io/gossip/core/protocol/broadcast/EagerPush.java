package io.gossip.core.protocol.broadcast;

import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Repair;
import io.gossip.core.message.Wave;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.queue.Heard;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.RumourId;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends new updates immediately. vertx-gossip peers receive them as a {@link Wave}, which each
 * recipient forwards to a range of names, so that the ranges form a {@link Tree}. Some of the other
 * members receive them as standard packets. Members that are missed catch up through gossip.
 *
 * <p>Updates that exceed the packet budget are left to that repair, except for user events: a burst
 * is too large for it. They take a narrower tree instead, and leave a reserve for other updates.
 */
public final class EagerPush {
  /** Updates that arrive within this time share their packets. */
  private static final long COALESCE_MILLIS = 3;

  /** The limit on waves that are held back until the join has completed. */
  private static final int MAX_HELD = 64;

  private final SwimContext context;
  private final Streams streams;
  private final WavePacker packer;
  private final Pace eventPace;
  private final Pace messagePace;
  private final List<Held> held = new ArrayList<>();
  private long flushedAt = Long.MIN_VALUE;
  private boolean scheduled;

  private record Update(Encoded encoded, boolean event) {}

  private record Held(List<Update> updates, String until, MemberAddress from) {}

  public EagerPush(SwimContext context, Streams streams, Contacts contacts) {
    this.context = context;
    this.streams = streams;
    this.packer = new WavePacker(context, contacts);
    this.eventPace = new EventPace(context, packer);
    this.messagePace = new MessagePace(context, packer);
  }

  /** Reserves room for one of the application's broadcasts, and returns false if it must wait. */
  public boolean admit(long now, Lane lane, Encoded broadcast) {
    return context.rumours().roomForFresh() && pace(lane).admit(now, broadcast);
  }

  /** The time after which {@link #admit} should be tried again, in milliseconds. */
  public long admitDelay(long now, Lane lane) {
    return pace(lane).delay(now);
  }

  /** Sends the admitted broadcasts. Other updates may have to wait for the budget. */
  public void sendAdmitted(long now, Lane lane, Effects out) {
    pace(lane).sent(now);
    Predicate<Heard> inLane =
        lane == Lane.EVENT ? Heard::event : heard -> heard.rumour.message() instanceof Notice;
    send(now, context.rumours().takeFresh(inLane), out);
  }

  private Pace pace(Lane lane) {
    return lane == Lane.EVENT ? eventPace : messagePace;
  }

  /** Forwards held waves and schedules new updates. Called after every input. */
  public void settle(long now, Effects out) {
    if (!held.isEmpty() && !joining()) {
      release(now, out);
    }
    if (context.rumours().anyFresh() && !scheduled) {
      scheduled = true;
      out.wakeAfter(Math.max(1, delay(now)), new Wakeup.RumoursDue());
    }
  }

  /**
   * Sends new updates without waiting for the timer, unless they have to wait for another reason.
   */
  public void sendIfIdle(long now, Effects out) {
    if (context.rumours().anyFresh() && !scheduled && delay(now) == 0) {
      due(now, out);
    }
  }

  /** Sends the updates that have accumulated. */
  public void due(long now, Effects out) {
    scheduled = false;
    flushedAt = now;
    send(now, context.rumours().takeFresh(heard -> true), out);
  }

  private void send(long now, List<Heard> fresh, Effects out) {
    if (context.others() == 0) {
      return;
    }
    List<Update> updates =
        fresh.stream().map(heard -> new Update(heard.rumour, heard.event())).toList();
    if (context.config().spreading().tree()) {
      sendToRange(now, updates, context.self().name, null, out);
    }
    int sent = sendOutsideTree(now, updates, out);
    for (Heard heard : fresh) {
      heard.countSent(sent, context.retransmitLimit());
      heard.markForwarded();
    }
  }

  /** Waits to coalesce updates and to refill the budget, but at most one gossip interval. */
  private long delay(long now) {
    long coalesced =
        flushedAt == Long.MIN_VALUE ? 0 : Math.max(0, flushedAt + COALESCE_MILLIS - now);
    long refilled = context.budget().millisUntil(now, Math.min(context.others(), context.fanOut()));
    long tick = Math.max(context.config().gossip().intervalMillis(), COALESCE_MILLIS);
    return Math.min(Math.max(coalesced, refilled), tick);
  }

  /**
   * Applies a wave and forwards its updates to its range, each only once.
   *
   * @param apply passes a message to its handler
   */
  public void received(
      long now, Wave wave, MemberAddress from, Consumer<GossipMessage> apply, Effects out) {
    List<Update> fresh = new ArrayList<>();
    List<Update> onward = new ArrayList<>();
    for (Encoded update : wave.rumours()) {
      context.noteDuplicate(update.message());
      boolean news = context.rumours().pass(now, update, () -> apply.accept(update.message()));
      Heard heard = context.rumours().get(RumourId.of(update.message()));
      Update received = new Update(update, heard != null && heard.event());
      if (news) {
        fresh.add(received);
      }
      if (wave.until() != null && heard != null && claimForwarding(heard, update.message())) {
        onward.add(received);
      }
    }
    if (wave.until() != null && !onward.isEmpty()) {
      if (joining() && held.size() < MAX_HELD) {
        held.add(new Held(onward, wave.until(), from));
      } else {
        sendToRange(now, onward, wave.until(), from, out);
      }
    }
    if (!fresh.isEmpty()) {
      sendOutsideTree(now, fresh, out);
    }
  }

  /**
   * A known update is forwarded too: a redundant copy or a repair can overtake the wave, and the
   * range would then wait for gossip. A notice is forwarded with every wave, because those of a
   * burst are displaced before the range can request them.
   */
  private static boolean claimForwarding(Heard heard, GossipMessage message) {
    return heard.markForwarded() || message instanceof Notice;
  }

  /** Whether the member list is still on its way. Without it, no range can be served. */
  private boolean joining() {
    return !context.self().arrived() && streams.joining();
  }

  private void release(long now, Effects out) {
    List<Held> waiting = List.copyOf(held);
    held.clear();
    waiting.forEach(wave -> sendToRange(now, wave.updates(), wave.until(), wave.from(), out));
  }

  /** Sends to the peers from this one's name up to {@code until}, except the wave's sender. */
  private void sendToRange(
      long now, List<Update> updates, String until, @Nullable MemberAddress from, Effects out) {
    List<Entry> range = new ArrayList<>();
    for (Entry entry : context.members().between(context.self().name, until)) {
      boolean sender = from != null && entry.address().samePlace(from);
      if (context.isPeer(entry) && !sender) {
        range.add(entry);
      }
    }
    List<Tree.Branch> branches = Tree.branches(range, context.fanOut(), until);
    sendAlong(now, packer.packets(select(updates, false)), branches, range, out);
    List<List<Encoded>> events = packer.packets(select(updates, true));
    int outside = context.members().strangers() ? context.fanOut() : 0;
    if (context.budget().spare(now) >= events.size() * (branches.size() + 1 + outside)) {
      sendAlong(now, events, branches, range, out);
      return;
    }
    List<Tree.Branch> narrow = Tree.narrow(range, until);
    for (List<Encoded> packet : events) {
      narrow.forEach(branch -> packer.send(packet, branch.until(), branch.to(), out));
    }
    context.budget().spendSpare(now, events.size() * narrow.size());
  }

  private static List<Encoded> select(List<Update> updates, boolean events) {
    return updates.stream()
        .filter(update -> update.event() == events)
        .map(Update::encoded)
        .toList();
  }

  private void sendAlong(
      long now,
      List<List<Encoded>> packets,
      List<Tree.Branch> branches,
      List<Entry> range,
      Effects out) {
    boolean leavesOnly = branches.stream().allMatch(branch -> branch.until() == null);
    for (List<Encoded> packet : packets) {
      for (Tree.Branch branch : branches) {
        if (context.budget().take(now)) {
          packer.send(packet, branch.until(), branch.to(), out);
        }
      }
      // One redundant copy goes to a random peer, in case a branch is lost.
      if (!leavesOnly && context.budget().take(now)) {
        packer.send(packet, null, range.get(context.random().nextInt(range.size())), out);
      }
    }
  }

  /** Sends to some of the members that the tree does not reach, and returns their number. */
  private int sendOutsideTree(long now, List<Update> updates, Effects out) {
    List<Entry> outside = outsideTree();
    if (outside.isEmpty()) {
      return 0;
    }
    // Together, the peers in the tree send each of these members about one fan-out of copies.
    int inside = Math.max(1, context.others() + 1 - outside.size());
    int share = (context.fanOut() * outside.size() + inside - 1) / inside;
    List<Entry> targets = removeRandom(outside, Math.min(context.fanOut(), share));
    for (Entry to : targets) {
      sendStandardPackets(select(updates, false), to, () -> context.budget().take(now), out);
    }
    for (Entry to : targets) {
      sendStandardPackets(select(updates, true), to, () -> context.budget().takeSpare(now), out);
    }
    return targets.size();
  }

  /** The Serf and memberlist members, or all other members if the tree is disabled. */
  private List<Entry> outsideTree() {
    boolean tree = context.config().spreading().tree();
    List<Entry> outside = new ArrayList<>();
    if (!tree || context.members().strangers()) {
      for (Entry entry : context.members().ring()) {
        if (entry != context.self().entry() && entry.present() && !(tree && entry.ours())) {
          outside.add(entry);
        }
      }
    }
    return outside;
  }

  private List<Entry> removeRandom(List<Entry> from, int count) {
    List<Entry> drawn = new ArrayList<>();
    while (drawn.size() < count && !from.isEmpty()) {
      Collections.swap(from, context.random().nextInt(from.size()), from.size() - 1);
      drawn.add(from.remove(from.size() - 1));
    }
    return drawn;
  }

  private void sendStandardPackets(
      List<Encoded> updates, Entry to, BooleanSupplier budget, Effects out) {
    List<Encoded> suitable =
        to.announced() ? updates : updates.stream().filter(EagerPush::suitsAnyMember).toList();
    for (List<Encoded> packet : WavePacker.split(suitable, Packer.room(context.config()))) {
      if (budget.getAsBoolean()) {
        out.sendPacket(to.address(), packet, to.takesChecksum());
      }
    }
  }

  /**
   * Excludes extension messages and leaves. A leave must follow its intent through gossip, because
   * a Serf agent that receives the leave first reports a failure.
   */
  private static boolean suitsAnyMember(Encoded update) {
    boolean leave = update.message() instanceof Dead dead && dead.from().equals(dead.node());
    return !leave && !(update.message() instanceof Notice) && !(update.message() instanceof Repair);
  }
}
