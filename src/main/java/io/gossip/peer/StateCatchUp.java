package io.gossip.peer;

import io.gossip.member.MemberAddress;
import io.gossip.message.StateDelta;
import io.gossip.protocol.LayerDoor;
import io.gossip.state.States;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes this peer hold all that another member holds: with each join, and whenever somebody wants
 * to be sure of it. The member that took us in is asked first; its push/pull has told whether it is
 * an extended peer.
 */
final class StateCatchUp {
  /** What a join is noted as: nobody waits for it. */
  private static final long NOBODY = 0;

  /** Whoever has not answered by then may be behind a bad line: another is asked too. */
  private static final long ANSWER_MILLIS = 500;

  private static final long RETRY_MILLIS = 100;

  /**
   * Of members that a Serf agent told us of it is known by then whether they are extended peers.
   */
  private static final long MET_MILLIS = 1_000;

  private static final int MOST_ASKED = 4;

  /** So many members that end the comparison unanswered share no state; then nobody may. */
  private static final int REFUSALS = 2;

  private final LayerDoor door;
  private final States states;

  /** Tokens that the next comparison serves, and those that the one under way does. */
  private List<Long> waiting = new ArrayList<>();

  private List<Long> served = new ArrayList<>();

  /** Who is asked for those that are served, by stream. */
  private final Map<Long, MemberAddress> asked = new HashMap<>();

  private Optional<MemberAddress> seed = Optional.empty();
  private long since;
  private long nextAt;
  private int refusals;

  /** Whether the current input is a request, whose caller has not received its token yet. */
  private boolean requesting;

  StateCatchUp(LayerDoor door, States states) {
    this.door = door;
    this.states = states;
  }

  /** A group has taken us in. */
  void joined(long now, MemberAddress by) {
    seed = Optional.of(by);
    add(now, NOBODY);
  }

  /**
   * Requests a comparison. It starts with the next input, so it cannot end before this one does.
   */
  void request(long now, long token, Door out) {
    add(now, token);
    requesting = true;
    out.wakeAfter(0, new StateWakeup.CatchUpDue());
  }

  private void add(long now, long token) {
    since = waiting.isEmpty() ? now : since;
    waiting.add(token);
  }

  /** The clock was set forward by so much. */
  void clockSet(long by) {
    since += by;
    nextAt += by;
  }

  /** Whether anybody is there who may hold state. */
  boolean accompanied(long now) {
    return partner(now).isPresent();
  }

  /** Asks somebody if it is time; after each input. */
  void look(long now, Door out) {
    if (requesting) {
      requesting = false;
      return;
    }
    if (served.isEmpty()) {
      if (waiting.isEmpty() || now < nextAt || door.seeking()) {
        return;
      }
      served = waiting;
      waiting = new ArrayList<>();
      refusals = 0;
    } else if (now < nextAt || asked.size() >= MOST_ASKED) {
      return;
    }
    Optional<MemberAddress> partner = partner(now);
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

  private void ask(long now, MemberAddress partner, Door out) {
    asked.put(door.ask(partner, states.digest(now), out), partner);
  }

  private void next(long now, long millis, Door out) {
    nextAt = now + millis;
    out.wakeAfter(millis, new StateWakeup.CatchUpDue());
  }

  private Optional<MemberAddress> partner(long now) {
    return seed.filter(this::extended)
        .or(
            () ->
                door.pick(now, 1, member -> door.announced(member.name())).stream()
                    .map(member -> member.address())
                    .findFirst());
  }

  private boolean extended(MemberAddress address) {
    String name = door.nameAt(address);
    return name != null && door.announced(name);
  }

  /** Whom we asked with this stream, which has ended; empty if it is none of these. */
  Optional<MemberAddress> ended(long token) {
    return Optional.ofNullable(asked.remove(token));
  }

  /**
   * An answer was taken in.
   *
   * @param news whether any of it was news
   */
  void answered(long now, MemberAddress from, StateDelta answer, boolean news, Door out) {
    StateDelta given = states.give(now, answer.wanted());
    if (!given.owners().isEmpty()) {
      door.tell(from, given, out);
    }
    if (answer.more() && news) {
      ask(now, from, out);
    } else {
      end(out);
    }
  }

  /**
   * A stream has come to nothing.
   *
   * @param closed whether the other ended it, as those do that share no state
   */
  void failed(long now, boolean closed, Door out) {
    refusals += closed ? 1 : 0;
    if (refusals >= REFUSALS) {
      end(out);
    } else if (asked.isEmpty()) {
      next(now, RETRY_MILLIS, out);
    }
  }

  /** What others answer now is not needed any more. */
  private void end(Door out) {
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
