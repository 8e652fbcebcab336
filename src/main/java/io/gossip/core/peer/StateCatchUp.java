package io.gossip.core.peer;

import io.gossip.core.message.StateDelta;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.state.States;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Fetches the shared state that another member has and this peer lacks, after each join, after a
 * return and on request. The member that accepted the join is asked first, because its push/pull
 * has shown whether it is a vertx-gossip peer.
 */
final class StateCatchUp {
  /** The token of a catch-up after a join, for which no caller waits. */
  private static final long NOBODY = 0;

  /** A member that has not responded by then may be on a lossy link, so another is asked too. */
  private static final long ANSWER_MILLIS = 500;

  private static final long RETRY_MILLIS = 100;

  /**
   * The time to find out whether the members that a Serf agent has listed are vertx-gossip peers.
   */
  private static final long MET_MILLIS = 1_000;

  private static final int MOST_ASKED = 4;
  private static final int MOST_COMPARED = 8;

  /** Enough for TCP to repeat a lost SYN. A seed whose host is down delays a start by this much. */
  private static final long WIDEN_MILLIS = 2_000;

  /**
   * After this many comparisons are closed without a response, the cluster is assumed to have no
   * shared state.
   */
  private static final int REFUSALS = 2;

  /** The members of a healed partition return within this time. */
  private static final long RETURN_MILLIS = 10_000;

  /** Bounds the cost of one refutation on a lossy network, where members return all the time. */
  private static final int PARTNERS_PER_RETURN = 3;

  private final LayerDoor door;
  private final States states;

  /** The tokens that wait for the next comparison; {@link #served} has those of the current one. */
  private List<Long> waiting = new ArrayList<>();

  private List<Long> served = new ArrayList<>();

  /** The members asked in the current comparison, by stream token. */
  private final Map<Long, MemberAddress> asked = new HashMap<>();

  /** The members that {@link #widen} has considered. */
  private final Set<MemberAddress> compared = new HashSet<>();

  private long widenUntil = Long.MAX_VALUE;

  /** The token of the first request that must not rely on a single member. */
  private OptionalLong widened = OptionalLong.empty();

  private Optional<MemberAddress> seed = Optional.empty();
  private long since;
  private long nextAt;
  private int refusals;
  private boolean firstEnded;
  private boolean attempting;

  /** Whether the members found so far may all be new, and lack the state of their cluster. */
  private boolean outnumbered;

  /** Whether the current comparison repeats the first, because that may have missed the cluster. */
  private boolean repeating;

  private long returningUntil;
  private int returnPartners;

  /** Whether the current input is a request, whose caller has not received its token yet. */
  private boolean requesting;

  StateCatchUp(LayerDoor door, States states) {
    this.door = door;
    this.states = states;
  }

  /** This peer has joined a cluster through the member at this address. */
  void joined(long now, MemberAddress by) {
    returningUntil = now + RETURN_MILLIS;
    returnPartners = PARTNERS_PER_RETURN;
    compareWith(now, by);
  }

  private void compareWith(long now, MemberAddress by) {
    seed = Optional.of(by);
    add(now, NOBODY);
  }

  /**
   * Catches up after this peer has refuted its own failure. It has missed the state written in its
   * absence, and would otherwise run a singleton beside its successor until the next repair.
   */
  void changed(long now, MemberChange change) {
    // Of the members that went on without their seeds, only one joins the cluster. The others learn
    // of it through gossip, and would keep running its singletons until the next repair.
    if (change.type() == MemberEventType.JOIN && door.gaveUpOn(change.record().address())) {
      compareWidely(now);
    }
    if (change.type() != MemberEventType.ALIVE) {
      return;
    }
    if (change.record().name().equals(door.self())) {
      change.evidence().via().ifPresent(via -> joined(now, via));
    } else if (now < returningUntil && returnPartners > 0) {
      // The first partner may have been cut off too, or may still have counted as failed.
      returnPartners--;
      compareWith(now, change.record().address());
    }
  }

  /**
   * Requests a comparison. It starts with the next input, so it cannot end before this one does.
   *
   * @param patient false for the caller of a join, which takes no keys and needs only one member
   */
  void request(long now, long token, boolean patient, Door out) {
    if (patient && widened.isEmpty()) {
      widened = OptionalLong.of(token);
    }
    add(now, token);
    requesting = true;
    out.wakeAfter(0, new StateWakeup.CatchUpDue());
  }

  private void add(long now, long token) {
    since = waiting.isEmpty() ? now : since;
    waiting.add(token);
  }

  /** The clock was set forward: durations stay as they were. */
  void clockSet(long by) {
    since += by;
    nextAt += by;
  }

  /** Whether a comparison is due or under way, and none with another member has ended yet. */
  boolean firstPending() {
    return outnumbered
        || (!firstEnded && !door.seeking() && !(waiting.isEmpty() && served.isEmpty()));
  }

  /** Whether any other member may have shared state. */
  boolean accompanied() {
    return partner().isPresent();
  }

  /**
   * Catches up if another member's push/pull has overtaken this peer's first attempts to join.
   * Called after every input.
   */
  void noticeArrival(long now) {
    if (attempting
        && door.others() > 0
        && !door.seeking()
        && waiting.isEmpty()
        && served.isEmpty()) {
      add(now, NOBODY);
    }
    attempting = door.seeking() && door.firstAttempts();
  }

  /** Starts or widens a comparison if one is due. Called after every input. */
  void look(long now, Door out) {
    if (requesting) {
      requesting = false;
      return;
    }
    if (door.outnumberedBySeeds()) {
      outnumbered |= firstEnded || !served.isEmpty();
    } else if (outnumbered) {
      repeatFirst(now);
    }
    if (served.isEmpty()) {
      if (waiting.isEmpty() || now < nextAt || door.seeking()) {
        return;
      }
      if (door.awaitsRefutations(now)) {
        next(now, RETRY_MILLIS, out);
        return;
      }
      served = waiting;
      waiting = new ArrayList<>();
      refusals = 0;
    } else if (now < nextAt || asked.size() >= MOST_ASKED) {
      return;
    }
    Optional<MemberAddress> partner = partner();
    if (partner.isPresent()) {
      seed = Optional.empty();
      ask(now, partner.get(), out);
      next(now, ANSWER_MILLIS, out);
    } else if (door.present() <= 1 || now - since >= MET_MILLIS) {
      end(out);
    } else {
      next(now, RETRY_MILLIS, out);
    }
  }

  private void repeatFirst(long now) {
    outnumbered = false;
    firstEnded = false;
    compareWidely(now);
  }

  /** Starts a comparison that continues with the members whose state is unknown. */
  private void compareWidely(long now) {
    repeating = true;
    widenUntil = Long.MAX_VALUE;
    compared.clear();
    if (served.isEmpty()) {
      add(now, NOBODY);
    }
  }

  private void ask(long now, MemberAddress partner, Door out) {
    asked.put(door.ask(partner, states.digest(now), out), partner);
  }

  private void next(long now, long millis, Door out) {
    nextAt = now + millis;
    out.wakeAfter(millis, new StateWakeup.CatchUpDue());
  }

  private Optional<MemberAddress> partner() {
    return seed.filter(this::extended).or(door::anyAnnounced);
  }

  private boolean extended(MemberAddress address) {
    String name = door.nameAt(address);
    return name != null && door.announced(name);
  }

  /** Returns the member that was asked on a stream that has ended; empty for other streams. */
  Optional<MemberAddress> ended(long token) {
    return Optional.ofNullable(asked.remove(token));
  }

  /**
   * Continues after a response has been merged.
   *
   * @param news whether it contained anything new
   */
  void answered(long now, MemberAddress from, StateDelta answer, boolean news, Door out) {
    StateDelta given = states.give(now, answer.wanted());
    if (!given.owners().isEmpty()) {
      door.tell(from, given, out);
    }
    if (answer.more() && news) {
      ask(now, from, out);
    } else if (!widen(now, from, out)) {
      end(out);
    }
  }

  /**
   * Continues the first comparison for a patient caller, because its partner may have just started
   * too. Two peers that start together would otherwise catch up with each other, find no servers,
   * and take all keys and singletons.
   */
  private boolean widen(long now, MemberAddress partner, Door out) {
    if (!repeating && (widened.isEmpty() || !served.contains(widened.getAsLong()))) {
      return false;
    }
    widenUntil = Math.min(widenUntil, now + WIDEN_MILLIS);
    compared.add(partner);
    if (now >= widenUntil || compared.size() >= MOST_COMPARED) {
      return false;
    }
    Optional<MemberAddress> unknown =
        door.members(now).stream()
            .filter(member -> states.known(member.name()).equals(StateVersion.ZERO))
            .map(MemberRecord::address)
            .filter(address -> door.peerAt(address) != null && !compared.contains(address))
            .findFirst();
    if (unknown.isPresent()) {
      compared.add(unknown.get());
      ask(now, unknown.get(), out);
      return true;
    }
    boolean joining = door.awaitsSeeds() || door.awaitsRefutations(now);
    if (joining) {
      next(now, RETRY_MILLIS, out);
    }
    return joining;
  }

  /**
   * Handles a stream that got no response.
   *
   * @param closed whether the member closed it, as one without shared state does
   */
  void failed(long now, boolean closed, Door out) {
    refusals += closed ? 1 : 0;
    if (refusals >= REFUSALS) {
      end(out);
    } else if (asked.isEmpty()) {
      next(now, RETRY_MILLIS, out);
    }
  }

  /** Completes the comparison, and ignores the responses that are still outstanding. */
  private void end(Door out) {
    firstEnded |= door.present() > 1;
    repeating = false;
    List<Long> ended = served;
    served = new ArrayList<>();
    asked.clear();
    nextAt = Long.MIN_VALUE;
    for (long token : ended) {
      if (token != NOBODY) {
        out.confirmed(token, List.of());
      }
    }
  }
}
