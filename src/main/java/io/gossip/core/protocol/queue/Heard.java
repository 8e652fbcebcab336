package io.gossip.core.protocol.queue;

import io.gossip.core.message.Encoded;

/** One rumour that was heard lately, and how widely it seems to be known. */
public final class Heard {
  /** A sign that another has it is worth as much as telling so many. */
  public static final int ECHO_WORTH = 2;

  /** Its number, which is told to others and looked up by. */
  public final Integer id;

  public final Encoded rumour;
  final long at;

  /** Under which key of which queue it waits for the ticks. */
  final BroadcastQueue queue;

  final String key;

  /** Under which the latest of its kind is known; {@code null} if none replaces it. */
  Object place;

  /** Whether a newer rumour stands in its place: it is known, but never told again. */
  boolean outdated;

  /** Times that others were told that we have it. */
  int told;

  /** Whether somebody has missed it: then it is repaired with more patience. */
  boolean missed;

  /** Times that others told it us, once we had it. */
  int echoes;

  /** Whether it is a user event. */
  boolean event;

  private boolean forwarded;

  Heard(int id, Encoded rumour, long at, BroadcastQueue queue, String key) {
    this.id = id;
    this.rumour = rumour;
    this.at = at;
    this.queue = queue;
    this.key = key;
  }

  /** Counts so many transmissions of the queued message, which is dropped at the limit. */
  public void countSent(int times, int limit) {
    queue.sent(key, rumour, times, limit);
  }

  /** Counts one announcement of its ID. */
  public void countOffer() {
    told++;
  }

  /** Counts one sign that another member has it. */
  public void countEcho() {
    echoes++;
  }

  /** Records that it is sent along the tree. Returns false if it was sent before or is outdated. */
  public boolean markForwarded() {
    boolean first = !forwarded && !outdated;
    forwarded = true;
    return first;
  }

  public boolean event() {
    return event;
  }

  public boolean missed() {
    return missed;
  }

  /** Whether its ID should still be announced, given the retransmit limit. */
  public boolean worthOffering(int limit) {
    if (outdated) {
      return false;
    }
    return missed ? told + echoes < 2 * limit : told + ECHO_WORTH * echoes < limit;
  }
}
