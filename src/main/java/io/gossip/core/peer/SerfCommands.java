package io.gossip.core.peer;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.serf.KeyOperation;
import io.gossip.core.serf.KeyResults;
import io.gossip.core.serf.Question;
import io.gossip.core.serf.Serf;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/** What a user can ask of a peer in Serf's dialect. */
public final class SerfCommands {
  private final Serf serf;
  private final InputProcessor inputs;
  private final Outbox events;

  SerfCommands(Serf serf, InputProcessor inputs, Outbox events) {
    this.events = events;
    this.serf = serf;
    this.inputs = inputs;
  }

  Serf layer() {
    return serf;
  }

  /** The warning that this peer has recently missed user events, if it has. */
  Optional<Problem> missedEvents(long now) {
    long count = serf.recentlyMissedEvents(now);
    String text =
        "the application did not receive at least " + count + " of the cluster's user events";
    return count == 0
        ? Optional.empty()
        : Optional.of(PeerProblems.of(PeerProblems.EVENTS_MISSED, text));
  }

  /**
   * Sends a user event to all members, including this one.
   *
   * @param heard receives the event when the call succeeds
   * @throws io.gossip.member.internal.LimitExceeded if name and payload exceed the limit of user
   *     events
   */
  public void event(
      long now,
      String name,
      Bytes payload,
      boolean coalesce,
      Consumer<UserEvent> heard,
      PeerEffects out) {
    UserEvent draft = serf.draftEvent(name, payload, coalesce);
    inputs.run(now, out, door -> events.add(now, new OutgoingEvent(serf, draft, heard)));
  }

  /**
   * Asks everybody; answers come as effects under the returned token until {@code queryEnded}.
   *
   * @throws io.gossip.member.internal.LimitExceeded if the query exceeds the limit of queries
   */
  public long ask(long now, Question question, PeerEffects out) {
    return inputs.call(now, out, door -> serf.ask(now, question, door));
  }

  /**
   * Asks some members what they know of another; answers come as effects under the returned token
   * until {@code queryEnded}.
   *
   * @throws io.gossip.member.internal.LimitExceeded if the name is too long
   */
  public long askWhy(
      long now, String name, List<MemberAddress> members, long timeoutMillis, PeerEffects out) {
    return inputs.call(now, out, door -> serf.askWhy(now, name, members, timeoutMillis, door));
  }

  /**
   * Answers a query that came in, once; too late is no error.
   *
   * @throws io.gossip.member.internal.LimitExceeded if the answer exceeds the limit of answers
   */
  public void answer(long now, long token, Bytes payload, PeerEffects out) {
    inputs.run(now, out, door -> serf.answer(now, token, payload, door));
  }

  /** Does not answer a query that came in. */
  public void decline(long token) {
    serf.decline(token);
  }

  /** Says that a failed member has left for good; a live one will object. */
  public void forceLeave(long now, String name, boolean prune, PeerEffects out) {
    inputs.run(now, out, door -> serf.forceLeave(now, name, prune, door));
  }

  /** Asks all members to change or list their keys. */
  public void keys(
      long now, KeyOperation operation, Bytes key, KeyResults results, PeerEffects out) {
    inputs.run(now, out, door -> serf.keys(now, operation, key, results, door));
  }

  /** The expected round trip between two members in seconds; empty if one is unknown. */
  public OptionalDouble rttSeconds(String a, String b) {
    return serf.rttSeconds(a, b);
  }
}
