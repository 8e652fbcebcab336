package io.gossip.core.peer;

import io.gossip.core.message.StateDelta;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Millis;
import io.gossip.core.state.States;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Tracks which members have this peer's state changes. Each member that receives such a change
 * acknowledges it, and the change is sent again to those that do not. Peers that do not support
 * acknowledgements are checked by comparing digests over a stream.
 */
final class Confirmations {
  /** The shortest time between attempts, which covers a round trip within a continent. */
  private static final long RESEND_MILLIS = 50;

  private static final long MAX_BACKOFF_MILLIS = 1_000;

  /** How long only UDP is used, and the shortest time between two comparisons with one member. */
  private static final long COMPARE_MILLIS = 200;

  /**
   * The time before a change that exceeds a packet is sent again to a member that has not confirmed
   * it.
   */
  private static final long STREAM_MILLIS = 1_000;

  /** The streams that start per round. Their recipients spread a large change in the meantime. */
  private static final int STREAMS = 8;

  /** A member that closes this many comparisons without a response has no shared state. */
  private static final int REFUSALS = 2;

  /** The members that are asked if one confirmation is enough. One of them may have failed. */
  private static final int CANDIDATES = 2;

  private final LayerDoor door;
  private final States states;
  private final LongSupplier tokens;
  private final Map<String, Holder> holders = new HashMap<>();
  private final List<Awaited> awaited = new ArrayList<>();
  private final Map<Long, Comparison> comparisons = new HashMap<>();
  private boolean waking;

  /** What is known of another member. */
  private static final class Holder {
    /** The latest version of this peer's state that it has confirmed. */
    StateVersion held = StateVersion.ZERO;

    boolean told;
    boolean stateless;
    int refusals;
    long sentAt = Long.MIN_VALUE / 2;
    long comparedAt = Long.MIN_VALUE / 2;
    long streamedAt = Long.MIN_VALUE / 2;

    /** The time of the first attempt since its last response. */
    long silentSince = Long.MAX_VALUE;

    /** The version that the last stream carried. */
    StateVersion streamed = StateVersion.ZERO;
  }

  /**
   * A version that a caller waits for, and the members that have not confirmed it.
   *
   * @param any whether one of these members is enough
   */
  private record Awaited(
      long token, StateVersion version, long since, long until, Set<String> missing, boolean any) {}

  private record Comparison(String member, MemberAddress address, StateVersion version) {}

  private record Change(StateDelta delta, boolean fits) {}

  /** Creates the tracker with a source of tokens for the waiting callers. */
  Confirmations(LayerDoor door, States states, LongSupplier tokens) {
    this.door = door;
    this.states = states;
    this.tokens = tokens;
  }

  /**
   * Waits until all present members with shared state have this peer's state up to a version.
   *
   * @param asked whether the write itself requested acknowledgements
   * @param before the version before the last write, which a member is assumed to have if it has
   *     confirmed nothing
   * @return the token that {@code confirmed} will report; 0 if all members have the version already
   */
  long await(
      long now, StateVersion version, long millis, boolean asked, StateVersion before, Door out) {
    long since = asked ? now : now - RESEND_MILLIS;
    long until = Millis.plus(now, millis);
    return await(
        now,
        new Awaited(tokens.getAsLong(), version, since, until, missing(now, version), false),
        before,
        out);
  }

  private long await(long now, Awaited wait, StateVersion before, Door out) {
    if (wait.missing().isEmpty()) {
      return 0;
    }
    awaited.add(wait);
    if (wait.since() < now) {
      giveAgain(now, before, out);
    }
    wake(out);
    return wait.token();
  }

  /** Like {@link #await}, but one other member is enough. Returns 0 if there is none. */
  long awaitAny(long now, StateVersion version, long millis, StateVersion before, Door out) {
    Set<String> candidates = new TreeSet<>();
    door.pick(now, CANDIDATES, member -> sharesState(member.name()))
        .forEach(member -> candidates.add(member.name()));
    if (candidates.isEmpty()) { // The random choice can miss the only member that fits.
      missing(now, version).stream().limit(CANDIDATES).forEach(candidates::add);
    }
    long until = Millis.plus(now, millis);
    return await(
        now,
        new Awaited(tokens.getAsLong(), version, now - RESEND_MILLIS, until, candidates, true),
        before,
        out);
  }

  private boolean sharesState(String member) {
    Holder holder = holders.get(member);
    return door.ours(member) && (holder == null || !holder.stateless);
  }

  /** The clock was set forward: the remaining waiting times stay as they were. */
  void clockSet(long by) {
    awaited.replaceAll(
        wait ->
            new Awaited(
                wait.token(),
                wait.version(),
                wait.since() + by,
                Millis.plus(wait.until(), by),
                wait.missing(),
                wait.any()));
  }

  private void wake(Door out) {
    if (!waking && !awaited.isEmpty()) {
      waking = true;
      out.wakeAfter(RESEND_MILLIS, new StateWakeup.ConfirmationsDue());
    }
  }

  private Set<String> missing(long now, StateVersion version) {
    Set<String> missing = new TreeSet<>();
    for (MemberRecord member : door.presentMembers(now)) {
      Holder holder = holders.get(member.name());
      boolean holds = holder != null && (holder.stateless || !version.after(holder.held));
      if (!holds && !member.name().equals(door.self()) && door.ours(member.name())) {
        missing.add(member.name());
      }
    }
    return missing;
  }

  private Holder holder(String member) {
    return holders.computeIfAbsent(member, name -> new Holder());
  }

  /** A member has confirmed this peer's state up to a version. */
  void heard(long now, String member, StateVersion version, Door out) {
    Holder holder = holder(member);
    holder.held = version;
    holder.told = true;
    holder.refusals = 0;
    holder.silentSince = Long.MAX_VALUE;
    if (!holder.streamed.after(version)) {
      holder.streamedAt = Long.MIN_VALUE / 2;
    }
    for (Awaited wait : awaited) {
      if (!wait.version().after(version)) {
        wait.missing().removeIf(name -> wait.any() || name.equals(member));
      }
    }
    endComplete(now, out);
  }

  /** A member has reported that it has no shared state. */
  void stateless(long now, String member, Door out) {
    holder(member).stateless = true;
    awaited.forEach(wait -> wait.missing().remove(member));
    endComplete(now, out);
  }

  /** A member has joined, departed or possibly restarted, so its confirmations no longer count. */
  void changed(String member) {
    holders.remove(member);
    if (!door.present(member)) {
      awaited.forEach(wait -> wait.missing().remove(member));
    }
  }

  /** Completes the waits that all members have confirmed, including any that joined meanwhile. */
  private void endComplete(long now, Door out) {
    for (Awaited wait : List.copyOf(awaited)) {
      if (wait.missing().isEmpty()) {
        wait.missing().addAll(wait.any() ? Set.of() : missing(now, wait.version()));
        if (wait.missing().isEmpty()) {
          awaited.remove(wait);
          out.confirmed(wait.token(), List.of());
        }
      }
    }
  }

  /** Ends the waits that have timed out, and retries the others. */
  void due(long now, StateVersion before, Door out) {
    waking = false;
    endComplete(now, out);
    for (Awaited wait : List.copyOf(awaited)) {
      if (wait.until() <= now) {
        awaited.remove(wait);
        out.confirmed(wait.token(), List.copyOf(wait.missing()));
      }
    }
    giveAgain(now, before, out);
    wake(out);
  }

  /** Sends each member that has not confirmed the changes that it lacks. */
  private void giveAgain(long now, StateVersion before, Door out) {
    Map<String, Long> silent = new TreeMap<>();
    for (Awaited wait : awaited) {
      if (now - wait.since() >= RESEND_MILLIS) {
        wait.missing().forEach(name -> silent.merge(name, wait.since(), Math::min));
      }
    }
    Map<StateVersion, Change> changes = new HashMap<>();
    int[] streams = {STREAMS};
    silent.forEach(
        (name, since) -> {
          MemberRecord member = door.member(now, name);
          Holder holder = holder(name);
          if (member == null) {
            return;
          }
          StateVersion from = holder.told ? holder.held : before;
          Change change = changes.computeIfAbsent(from, version -> change(now, version));
          holder.silentSince = Math.min(holder.silentSince, now);
          long silence = now - Math.max(since, holder.silentSince);
          // At a fixed rate, the attempts would keep a member busy that is merely slow. Packets
          // back off gently: if their intervals doubled, packet loss could defeat all of them.
          long packetBackoff = Math.min(silence / 10, MAX_BACKOFF_MILLIS);
          long streamBackoff = Math.min(silence / 2, MAX_BACKOFF_MILLIS);
          if (now - holder.sentAt >= packetBackoff) {
            holder.sentAt = now;
            // A member that has missed this peer's join cannot acknowledge. A comparison would
            // still confirm this write, but the member's own writes would then not wait for this
            // peer.
            if (!holder.told) {
              door.introduce(member.address(), out);
            }
            if (change.fits()) {
              door.tell(member.address(), change.delta(), out);
            }
          }
          if (!change.fits() && streams[0] > 0 && now - holder.streamedAt >= STREAM_MILLIS) {
            streams[0]--;
            holder.streamedAt = now;
            holder.streamed = states.known(door.self());
            door.tell(member.address(), change.delta(), out);
          }
          if (streams[0] > 0
              && now - since >= COMPARE_MILLIS
              && now - holder.comparedAt >= Math.max(COMPARE_MILLIS, streamBackoff)) {
            streams[0]--;
            holder.comparedAt = now;
            compare(now, member, out);
          }
        });
  }

  private Change change(long now, StateVersion from) {
    StateDelta delta = StateDelta.of(states.since(now, from), true);
    return new Change(delta, door.size(delta) <= door.room());
  }

  /** Compares digests over a stream, which peers of every release support. */
  private void compare(long now, MemberRecord member, Door out) {
    StateVersion version = states.known(door.self());
    long token = door.ask(member.address(), states.digest(now), out);
    comparisons.put(token, new Comparison(member.name(), member.address(), version));
  }

  /**
   * Handles the response to a comparison.
   *
   * @return the responder's address; empty if the stream is not a comparison
   */
  Optional<MemberAddress> answered(long now, long token, StateDelta answer, Door out) {
    Comparison comparison = comparisons.remove(token);
    if (comparison == null) {
      return Optional.empty();
    }
    StateVersion held = comparison.version();
    for (var known : answer.wanted()) {
      held = known.owner().equals(door.self()) ? known.version() : held;
    }
    heard(now, comparison.member(), held, out);
    return Optional.of(comparison.address());
  }

  /**
   * Handles a comparison that got no response.
   *
   * @param closed whether the member closed the stream, as one without shared state does
   * @return false if the stream is not a comparison
   */
  boolean failed(long now, long token, boolean closed, Door out) {
    Comparison comparison = comparisons.remove(token);
    if (comparison != null && closed && ++holder(comparison.member()).refusals >= REFUSALS) {
      stateless(now, comparison.member(), out);
    }
    return comparison != null;
  }
}
