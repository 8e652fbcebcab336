package io.gossip.services.keyed;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/** What an endpoint knows about an endpoint of the same service, which may be itself. */
final class Peer {
  enum Presence {
    /** Another endpoint has named it, but the member list does not show its member yet. */
    AWAITED,
    PRESENT,
    /** Its member has failed or left. It may return. */
    ABSENT,
    /** Its session is over. */
    ENDED
  }

  final RemoteClock clock = new RemoteClock();
  final long nameHash;
  Status status;
  Presence presence;
  Channel channel;
  long awaitedUntil;

  /** Whether its member currently announces this session in shared state. */
  boolean listed;

  /**
   * Whether it has made contact in this epoch. It then knows this endpoint, and reports its
   * changes.
   */
  boolean connected;

  /**
   * Whether it was removed and has not made contact since. A member that returns has usually
   * restarted, so its old session gets no keys back until it does.
   */
  boolean doubtful;

  /** Whether it has sent {@code Cleared} for the current versions. */
  boolean cleared;

  /** Whether it was sent {@code Cleared} for the current versions. */
  boolean clearedByUs;

  /** This endpoint's version for which it had sent {@code Cleared} when it was removed, or -1. */
  long clearedVersion = -1;

  /** Whether its member has left, or its crash was confirmed, and it has not made contact since. */
  boolean exited;

  /** Whether it has ever contacted this endpoint. */
  boolean met;

  /** Whether it has ever participated, as far as {@link Reunion} has seen. */
  boolean introduced;

  /** When it first appeared, if it was already serving by then. */
  long apartUntil = Long.MIN_VALUE;

  long missingSince;
  long returnedAt = Long.MIN_VALUE;

  /** The start of the last transfer that it has accepted. */
  long acceptedAt = Long.MIN_VALUE;

  /** The first attempt to send it a batch since it last accepted one; the maximum if none. */
  long askedAt = Long.MAX_VALUE;

  /** When this endpoint last accepted one of its batches, which it counts as an answer. */
  long answeredAt = Long.MIN_VALUE;

  /** The keys of which it has yet to learn that this endpoint loaded them in its absence. */
  final Set<String> taken = new LinkedHashSet<>();

  /** Whether it has yet to learn that any of its keys may have been loaded in its absence. */
  boolean superseded;

  /** Whether {@link #taken} is no longer kept for this absence. */
  boolean listAbandoned;

  /** The keys for which its requests are redirected until it sends {@code Resume}. */
  final Set<String> redirectedKeys = new HashSet<>();

  Peer(Status status, Presence presence, long epoch) {
    this.status = status;
    this.nameHash = RendezvousHash.of(status.member());
    this.presence = presence;
    this.channel = new Channel(epoch);
  }

  boolean live() {
    return presence == Presence.AWAITED || presence == Presence.PRESENT;
  }

  /** Whether it is known to run no more, and not only to be silent. */
  boolean stopped() {
    return exited || presence == Presence.ENDED;
  }

  void supersede() {
    listAbandoned = true;
    superseded = true;
    taken.clear();
  }

  /** Whether it has instances, or may soon have some. */
  boolean participates() {
    return live() && !doubtful && status.phase() != Phase.IDLE;
  }

  /**
   * Whether it has shown since then that it considers this endpoint live. It accepts a batch only
   * in its current epoch, and reports the keys that it has taken before its first {@code Hello}.
   */
  boolean answeredSince(long time) {
    return connected && acceptedAt >= time;
  }

  long version() {
    return status.version();
  }

  void send(KeyedMessage message) {
    channel.add(message);
  }

  /** Whether it has acknowledged a batch. */
  boolean hasAcknowledged() {
    return clock.known();
  }

  /** A clearance holds only for the versions that it names. */
  void resetClearance() {
    cleared = false;
    clearedByUs = false;
  }
}
