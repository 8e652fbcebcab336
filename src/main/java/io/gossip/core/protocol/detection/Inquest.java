package io.gossip.core.protocol.detection;

import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;

/** What has been found out so far about one member that may be gone. */
final class Inquest {
  /** Between two connects: a port that is just being taken over is refused once, not twice. */
  static final long BETWEEN_CONNECTS = 20;

  /** Connections that may break before the port refuses. */
  private static final int MOST_BREAKS = 10;

  /** A refusal is a round trip, too: a process that lives answers a ping within so many of them. */
  private static final int ROUND_TRIPS = 4;

  /** Confirmations that are listed in the evidence. */
  private static final int MOST_LISTED = 3;

  /** Somebody who has asked us what we find. */
  record Asker(MemberAddress back, long seqNo) {}

  final long number;
  final String name;
  final long incarnation;
  final MemberAddress address;
  final long started;
  final long pingSeqNo;
  final long patience;
  private final long shortest;
  final List<Asker> askers = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private long connectedAt;
  private boolean connecting;
  private long connectEndedAt;
  private int refusals;
  private int breaks;
  private long slowestRefusal;
  private int confirmations;
  private long reminderPause;
  private long remindAt = Long.MAX_VALUE;

  /** The members that were asked; {@code null} until then. */
  Witnesses witnesses;

  /** Whether a witness did not find the port refusing. */
  boolean contradicted;

  /** Whether a verdict is our own affair, not only an answer to another. */
  boolean ours;

  /** Whether no probe runs meanwhile: one has to begin if this comes to nothing. */
  boolean unprobed;

  /** Whether the member's host has closed its monitoring connection in an orderly way. */
  boolean closed;

  /** Whether this is the second one, as we stood still during the first. */
  boolean again;

  /** Whether somebody has had a connection to this port before. */
  boolean accepted;

  /**
   * The begin of one.
   *
   * @param patience for an answer to the ping, as the member's round trips have been
   * @param shortest that it may be if the refusals say that the way is faster now
   */
  Inquest(long number, Entry target, long started, long pingSeqNo, long patience, long shortest) {
    this.number = number;
    this.name = target.name();
    this.incarnation = target.incarnation();
    this.address = target.address();
    this.started = started;
    this.pingSeqNo = pingSeqNo;
    this.patience = patience;
    this.shortest = shortest;
    this.accepted = target.is(Entry.Mark.ACCEPTED);
  }

  /** Whether the table still says of the member what it said at the start, and no leave. */
  boolean holds(Entry entry) {
    return entry != null
        && entry.present()
        && !entry.is(Entry.Mark.LEAVING)
        && entry.incarnation() == incarnation
        && entry.address().equals(address);
  }

  void connecting(long now) {
    connecting = true;
    connectedAt = now;
  }

  /** True for the first refusal. */
  boolean refused(long now) {
    attempts.add(new Attempt(connectedAt, Way.CONNECT, "", Outcome.REFUSED, now - connectedAt));
    ended(now);
    slowestRefusal = Math.max(slowestRefusal, now - connectedAt);
    return ++refusals == 1;
  }

  /**
   * The port has accepted, and the connection broke: a process that ends closes its sockets one
   * after the other. False if that was so too often.
   */
  boolean broke(long now) {
    ended(now);
    return ++breaks <= MOST_BREAKS;
  }

  private void ended(long now) {
    connecting = false;
    connectEndedAt = now;
  }

  /** Whether it is time to connect again: the port has to refuse twice. */
  boolean connectDue(long now) {
    return !connecting
        && refusals < 2
        && breaks <= MOST_BREAKS
        && now - connectEndedAt >= BETWEEN_CONNECTS;
  }

  void note(List<Attempt> others) {
    attempts.addAll(others);
  }

  /** Another has been refused as well. */
  void confirmed(long now, String by) {
    if (++confirmations <= MOST_LISTED) {
      attempts.add(new Attempt(started, Way.CONNECT, by, Outcome.REFUSED, now - started));
    }
  }

  boolean confirmed() {
    return confirmations > 0;
  }

  boolean refusedOnce() {
    return refusals > 0;
  }

  /** Plans the next reminder to the witnesses, and returns the pause, which doubles each time. */
  long remindAfter(long now) {
    long first = Math.max(shortest, ROUND_TRIPS * slowestRefusal) + 2 * BETWEEN_CONNECTS;
    reminderPause = Math.max(first, 2 * reminderPause);
    remindAt = now + reminderPause;
    return reminderPause;
  }

  boolean reminderDue(long now) {
    return now >= remindAt && !contradicted;
  }

  /** Whether our own part of the evidence is complete: no answer to the ping, refused twice. */
  boolean complete(long now) {
    return refusals >= 2 && left(now) <= 0;
  }

  /** How long the ping still has to be waited for, once the port has refused twice. */
  long left(long now) {
    return started + Math.min(patience, Math.max(shortest, ROUND_TRIPS * slowestRefusal)) - now;
  }

  /** All that was tried, the ping first. */
  List<Attempt> attempts(long now) {
    List<Attempt> all = new ArrayList<>();
    all.add(new Attempt(started, Way.PING, "", Outcome.SILENT, now - started));
    all.addAll(attempts);
    return all;
  }
}
