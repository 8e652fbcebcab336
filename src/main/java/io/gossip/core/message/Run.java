package io.gossip.core.message;

import org.jspecify.annotations.NullMarked;

/**
 * States which run of a member has used an incarnation. A run lasts from a start of the peer to its
 * stop. The statement names its incarnation, because Serf agents forward new incarnations without
 * it.
 *
 * @param id an unsigned 32-bit number that differs at each start
 */
@NullMarked
public record Run(long id, long incarnation) implements Announcement.Field {
  /** Marks a member whose run is unknown. No member has the incarnation 0. */
  public static final Run NONE = new Run(0, 0);

  /** In a ping: requests the receiver's alive message, which names its run. */
  public record Asked() implements Announcement.Field {}

  /** Returns the announced run if it has this incarnation, and otherwise {@link #NONE}. */
  public static Run in(Announcement announcement, long incarnation) {
    Run run = announcement.field(Run.class);
    return run != null && run.incarnation == incarnation ? run : NONE;
  }

  /** Returns the run that made this claim, or {@link #NONE}. */
  public static Run of(Alive claim) {
    return in(claim.announcement(), claim.incarnation());
  }

  public boolean known() {
    return incarnation > 0;
  }

  /** Whether both runs are known, and are not the same. */
  public boolean differsFrom(Run other) {
    return known() && other.known() && id != other.id;
  }
}
