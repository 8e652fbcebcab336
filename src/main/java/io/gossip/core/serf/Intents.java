package io.gossip.core.serf;

import io.gossip.core.message.Signature;
import io.gossip.core.message.serf.JoinIntent;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Refusal;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Set;

/**
 * Who has said that he joins or leaves, and when by the member clock (serf §6). The newest intent
 * counts; SWIM knows nothing of them.
 */
final class Intents {
  private static final long BUFFER_MILLIS = 5 * 60_000;

  /** Names that nobody has heard of yet: more than any honest pool announces ahead. */
  private static final int MAX_BUFFERED = 4_096;

  /** Time that Serf gives a leaving member before it is pruned. */
  private static final long PRUNE_MILLIS = 6_000;

  /** Whoever leaves is gone after some seconds, and taken for dead long before this. */
  static final long MAX_LEAVING_MILLIS = 2 * 60_000;

  private final Ground ground;
  private final LamportClock clock;
  private final Set<String> leaving = new HashSet<>();
  private final LinkedHashMap<String, Buffered> buffered = new LinkedHashMap<>();
  private final Set<String> lost = new HashSet<>();
  private boolean selfLeaving;

  private record Buffered(long time, boolean leave, long at) {}

  Intents(Ground ground, LamportClock clock) {
    this.ground = ground;
    this.clock = clock;
  }

  /** Tells everybody that we are here. */
  void join() {
    // Serf counts a leave of which it hears in an exchange of state one later than it was said, and
    // an intent of that very time would not undo it: who had left would be leaving for ever.
    clock.next();
    JoinIntent intent = new JoinIntent(clock.next(), ground.self());
    ground.door().layerTime(ground.self(), intent.time());
    note(ground.self());
    ground.gossip(Lane.INTENT, intent);
  }

  /** Tells everybody that a member leaves, we ourselves or one that is gone; returns the words. */
  Bytes leave(long now, String node, boolean prune, SerfEffects out) {
    selfLeaving |= node.equals(ground.self());
    LeaveIntent intent = new LeaveIntent(clock.next(), node, prune, ground.door().parting(node));
    left(now, intent, out);
    Bytes payload = ground.codec().encode(intent);
    ground.door().broadcastLeave(node, payload);
    return payload;
  }

  /** The clock was set forward by so much: what waits for its member waits as long as before. */
  void clockSet(long by) {
    buffered.replaceAll(
        (name, intent) -> new Buffered(intent.time(), intent.leave(), intent.at() + by));
  }

  /** We stay, or are back. */
  void stay() {
    selfLeaving = false;
    leaving.remove(ground.self());
    ground.door().leaving(ground.self(), false);
    note(ground.self());
  }

  /** True if the intent is news that shall go on. */
  boolean left(long now, LeaveIntent intent, SerfEffects out) {
    if (!clock.witness(intent.time())) {
      return false;
    }
    MemberRecord member = ground.door().member(now, intent.node());
    if (member == null) {
      return buffer(now, intent.node(), intent.time(), true);
    }
    if (intent.time() <= time(intent.node())) {
      return false;
    }
    if (intent.node().equals(ground.self()) && !selfLeaving) {
      join();
      return false;
    }
    if (!ground.door().parts(intent.node(), intent.signature())) {
      out.refused(Refusal.UNSIGNED, member.address());
      return false;
    }
    ground.door().layerTime(intent.node(), intent.time());
    note(intent.node());
    apply(now, member, intent.prune(), EventReasons.FORCE_LEAVE, out);
    return true;
  }

  /**
   * Another has a member as left, and this as the time of its last intent. It beats an intent of
   * that very time, but is no later: Serf counts it one later, which adds up from peer to peer
   * until it beats the intent of a member that has come back.
   */
  void heardLeft(long now, String node, long time, SerfEffects out) {
    if (!clock.witness(time) || time < time(node)) {
      return;
    }
    MemberRecord member = ground.door().member(now, node);
    if (member == null) {
      buffer(now, node, time, true);
    } else if (node.equals(ground.self()) && !selfLeaving) {
      join();
    } else if (time == 0 && member.state().present()) {
      // A restarted peer remembers who has left, but not when. That must not mark a member as
      // leaving that has returned without a join intent, as one does that finds no seed.
      return;
    } else if (ground.door().parts(node, Signature.NONE)) {
      ground.door().layerTime(node, time);
      note(node);
      apply(now, member, false, EventReasons.REPORTED_LEFT, out);
    }
  }

  /** True if the intent is news that shall go on. */
  boolean joined(long now, JoinIntent intent, SerfEffects out) {
    if (!clock.witness(intent.time()) || intent.time() <= time(intent.node())) {
      return false;
    }
    MemberRecord member = ground.door().member(now, intent.node());
    if (member == null) {
      return buffer(now, intent.node(), intent.time(), false);
    }
    if (member.state() == MemberState.LEFT) {
      // It counts when the member is seen again. Serf takes the time over at once and then tells
      // others of a leave that is newer than the join: they would wait for it for ever.
      boolean news = buffer(now, intent.node(), intent.time(), false);
      if (news && !lost.contains(intent.node())) {
        out.wakeAfter(PRUNE_MILLIS, new SerfWakeup.LeaveOutdated(intent.node()));
      }
      return news;
    }
    // The time counts for a failed member too, so that an older leave cannot mark it as left.
    ground.door().layerTime(intent.node(), intent.time());
    note(intent.node());
    if (intent.node().equals(ground.self()) && !selfLeaving) {
      join(); // somebody knows a newer intent of ours than we do, perhaps a leave
    }
    stays(now, intent.node(), out);
    return true;
  }

  /**
   * Removes a member that left before this peer restarted, if others know a later join and no later
   * leave: it returned and failed meanwhile. It is not listed as failed, because no event may lead
   * from left to failed.
   */
  void leaveOutdated(long now, String name, SerfEffects out) {
    Buffered intent = buffered.get(name);
    if (ground.door().state(name) == MemberState.LEFT
        && !lost.contains(name)
        && intent != null
        && !intent.leave()
        && intent.time() > time(name)) {
      ground.door().prune(now, name, out);
    }
  }

  private void stays(long now, String name, SerfEffects out) {
    if (leaving.remove(name)) {
      ground.door().leaving(name, false);
      note(name);
      show(now, MemberEventType.UPDATE, name, "canceled its leave", out);
    }
  }

  private void leaves(String name, SerfEffects out) {
    leaving.add(name);
    ground.door().leaving(name, true);
    out.wakeAfter(MAX_LEAVING_MILLIS, new SerfWakeup.StillThere(name, time(name)));
  }

  /**
   * Somebody may have told of an old leave with the time of the return: nothing newer would ever
   * come. The member is there, so it has not left.
   */
  void stillThere(long now, SerfWakeup.StillThere still, SerfEffects out) {
    if (!still.name().equals(ground.self()) && still.time() == time(still.name())) {
      stays(now, still.name(), out);
    }
  }

  /** SWIM has a member that is new or back: a buffered intent may know more. */
  void appeared(String name, SerfEffects out) {
    lost.remove(name);
    leaving.remove(name);
    ground.door().leaving(name, false);
    Buffered intent = buffered.remove(name);
    if (intent != null && intent.time() > time(name)) {
      ground.door().layerTime(name, intent.time());
      if (intent.leave()) {
        leaves(name, out);
      }
    }
    note(name);
  }

  /** Whether a member that SWIM lost had said that it would leave. */
  boolean gone(String name) {
    lost.add(name);
    // A member of our previous run may have left before it got a row in this one.
    Buffered intent = buffered.get(name);
    if (intent != null && intent.leave()) {
      // Applied now, so that it does not mark the member as leaving when it returns.
      buffered.remove(name);
      ground.door().layerTime(name, Math.max(intent.time(), time(name)));
      note(name);
      leaving.remove(name);
      return true;
    }
    return leaving.remove(name);
  }

  /** Whether SWIM has lost a member and not found it again. */
  boolean lost(String name) {
    return lost.contains(name);
  }

  void forget(String name) {
    ground.door().layerTime(name, 0);
    lost.remove(name);
    leaving.remove(name);
  }

  void pruneDue(long now, String name, SerfEffects out) {
    ground.door().prune(now, name, out);
  }

  /** Time of the last intent of a member, 0 if there was none. */
  long time(String name) {
    return ground.door().layerTime(name);
  }

  /** What peers shall agree on about a member, for the digest of this layer. */
  private void note(String name) {
    long time = time(name);
    boolean leaves = leaving.contains(name);
    boolean nothing = time == 0 && !leaves;
    ground
        .door()
        .mark(name, nothing ? 0 : new Hash64().add(name).add(time).add(leaves ? 1 : 0).value());
  }

  private void apply(long now, MemberRecord member, boolean prune, String reason, SerfEffects out) {
    String name = member.name();
    switch (member.state()) {
      case ALIVE, SUSPECT -> {
        leaves(name, out);
        note(name);
        show(now, MemberEventType.UPDATE, name, "announced a graceful leave", out);
      }
      case DEAD -> {
        MemberRecord left = ground.door().left(now, name);
        out.shown(new MemberChange(MemberEventType.LEAVE, left, reason));
      }
      case LEAVING, LEFT -> {}
    }
    if (prune && member.state() != MemberState.DEAD && member.state() != MemberState.LEFT) {
      out.wakeAfter(PRUNE_MILLIS, new SerfWakeup.PruneDue(name));
    } else if (prune) {
      ground.door().prune(now, name, out);
    }
  }

  private void show(long now, MemberEventType type, String name, String reason, SerfEffects out) {
    out.shown(new MemberChange(type, ground.door().member(now, name), reason));
  }

  private boolean buffer(long now, String name, long lamport, boolean leave) {
    Iterator<Buffered> oldest = buffered.values().iterator();
    while (oldest.hasNext() && now - oldest.next().at() > BUFFER_MILLIS) {
      oldest.remove();
    }
    Buffered known = buffered.get(name);
    if (known != null ? lamport <= known.time() : buffered.size() >= MAX_BUFFERED) {
      return false;
    }
    buffered.remove(name);
    buffered.put(name, new Buffered(lamport, leave, now));
    return true;
  }
}
