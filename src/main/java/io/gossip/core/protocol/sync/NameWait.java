package io.gossip.core.protocol.sync;

import io.gossip.core.protocol.context.SwimContext;
import io.gossip.member.MemberAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a starting peer whose cluster lists its name at another address. A successor whose
 * predecessor is still stopping looks exactly like a duplicate, so only time tells them apart.
 *
 * <p>A waiting peer stays out of every cluster. A member that learned of it would pass the name on
 * to the owner, which may then lose a vote.
 */
@NullMarked
public final class NameWait {
  /** Covers a graceful stop, or the detection of a crash. */
  static final long LIMIT_MILLIS = 60_000;

  /** A predecessor that was the only member leaves nobody to say that the name is free. */
  private static final long UNCONFIRMED_MILLIS = 5_000;

  /** Several queries must have failed too, or a pause of this process would end the wait. */
  private static final int UNCONFIRMED_QUERIES = 3;

  /**
   * A report that the name is in use.
   *
   * @param source the address that has responded with it
   */
  private record Listing(MemberAddress source, MemberAddress owner) {}

  private final SwimContext context;
  private @Nullable Listing listing;
  private long deadline = Long.MAX_VALUE;
  private boolean expired;
  private boolean ownerResponded;
  private long confirmedAt;
  private int unconfirmedQueries;

  NameWait(SwimContext context) {
    this.context = context;
  }

  /**
   * Whether this peer would wait if its name were in use. One that has learned of members from a
   * stray packet does not: it would ignore their acks, and suspect them.
   */
  boolean possible() {
    return !context.self().merged() && context.others() == 0 && !expired;
  }

  public boolean active() {
    return listing != null && possible() && !context.self().leaving();
  }

  /** What this peer waits for; empty if it does not wait. */
  public String reason() {
    return listing == null || !active()
        ? ""
        : "the name %s is already used by the member at %s. This peer waits up to %d s for that member to leave or fail"
            .formatted(context.self().name, listing.owner(), LIMIT_MILLIS / 1_000);
  }

  /**
   * Notes that the name is in use, and returns whether this peer waits for it.
   *
   * @param responded whether the owner has responded to a ping
   */
  boolean inUse(MemberAddress source, MemberAddress owner, boolean responded) {
    if (!possible()) {
      return false;
    }
    deadline = Math.min(deadline, context.now() + LIMIT_MILLIS);
    expired = context.now() >= deadline;
    listing = new Listing(source, owner);
    ownerResponded |= responded;
    confirmedAt = context.now();
    unconfirmedQueries = 0;
    return !expired;
  }

  /** Whether the owner was running at some time during this wait. */
  boolean ownerResponded() {
    return active() && ownerResponded;
  }

  /** Whether a response that omits the name proves nothing, because its sender may be new too. */
  boolean distrusts(MemberAddress source) {
    return listing != null && active() && !listing.source().samePlace(source);
  }

  /** Called once per probe interval. Returns the address to ask again, if this peer waits. */
  Optional<MemberAddress> due() {
    boolean unconfirmed =
        unconfirmedQueries >= UNCONFIRMED_QUERIES
            && context.now() - confirmedAt >= UNCONFIRMED_MILLIS;
    if (listing == null || !active() || unconfirmed) {
      listing = null;
      return Optional.empty();
    }
    unconfirmedQueries++;
    return Optional.of(listing.source());
  }

  /** This peer has started or rejoined, so an earlier wait no longer counts. */
  void restart() {
    listing = null;
    deadline = Long.MAX_VALUE;
    expired = false;
    ownerResponded = false;
  }

  /** The clock was set forward, which must not shorten the wait. */
  void clockSet(long by) {
    deadline += deadline == Long.MAX_VALUE ? 0 : by;
  }
}
