package io.gossip.protocol.queue;

import io.gossip.message.Encoded;

/** One rumour that was heard lately, and how widely it seems to be known. */
public final class Heard {
  /** A sign that another has it is worth as much as telling so many. */
  public static final int ECHO_WORTH = 2;

  /** Its number, which is told to others and looked up by. */
  public final Integer id;

  public final Encoded rumour;
  final long at;

  /** Under which key of which queue it waits for the ticks. */
  public final BroadcastQueue queue;

  public final String key;

  /** Under which the latest of its kind is known; {@code null} if none replaces it. */
  Object place;

  /** Whether a newer rumour stands in its place: it is known, but never told again. */
  public boolean outdated;

  /** Times that others were told that we have it. */
  public int told;

  /** Whether somebody has missed it: then it is repaired with more patience. */
  public boolean missed;

  /** Times that others told it us, once we had it. */
  public int echoes;

  Heard(int id, Encoded rumour, long at, BroadcastQueue queue, String key) {
    this.id = id;
    this.rumour = rumour;
    this.at = at;
    this.queue = queue;
    this.key = key;
  }
}
