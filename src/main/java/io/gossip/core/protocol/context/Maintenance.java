package io.gossip.core.protocol.context;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence;
import io.gossip.member.MemberEventType;

/** Announced maintenances: until when a member's absence is no reason to worry. */
public final class Maintenance {
  /** Longest that anybody may ask for: seven days. */
  public static final long MAX_MILLIS = 7 * 24 * 3_600_000L;

  /**
   * Clocks that differ by less, the way of the claim included, are taken for equal: then all name
   * the same end.
   */
  private static final long SAME_CLOCK_MILLIS = 2_000;

  private final SwimContext core;

  public Maintenance(SwimContext core) {
    this.core = core;
  }

  /** What a member says of itself with its claims. */
  static Announcement announcement(SwimContext core, Entry entry) {
    long left = entry.awayUntil() - core.now();
    return left > 0 ? Announcement.of(new Away(entry.awayUntil(), left)) : Announcement.PLAIN;
  }

  /**
   * Takes over what a claim says.
   *
   * @return whether that is news
   */
  public boolean heard(long now, Alive claim, Entry entry, Effects out) {
    long before = entry.awayUntil();
    Away away = claim.announcement().field(Away.class);
    if (away != null) {
      long until = until(now, away, before);
      boolean sane = until > now && until - now <= MAX_MILLIS + 3_600_000;
      begin(now, entry, sane ? until : 0, out);
    } else if (claim.announcement().announced()) {
      away(entry, 0);
    }
    return before != entry.awayUntil();
  }

  /** Whether a claim says something else of a member's maintenance than what is held. */
  public boolean news(long now, Alive claim, Entry entry) {
    Away away = claim.announcement().field(Away.class);
    if (away == null) {
      return claim.announcement().announced() && entry.awayUntil() > now;
    }
    return until(now, away, entry.awayUntil()) != entry.awayUntil();
  }

  /** By our own clock, whatever the other's shows. */
  private static long until(long now, Away away, long known) {
    if (away.leftMillis() == 0 || away.leftMillis() > 2 * MAX_MILLIS) {
      return away.until();
    }
    long until = now + away.leftMillis();
    if (Math.abs(until - away.until()) <= SAME_CLOCK_MILLIS) {
      return away.until();
    }
    // The same maintenance told once more, a little later.
    return Math.abs(until - known) <= SAME_CLOCK_MILLIS ? known : until;
  }

  /** Ours begins, or ends if {@code until} is 0. */
  public void begin(long now, Entry entry, long until, Effects out) {
    away(entry, until);
    if (until > 0) {
      out.wakeAfter(until - now, new Wakeup.AwayOver(entry.name(), until));
    }
  }

  /** The clock was set forward by so much: all that run go on for as long as before. */
  public void clockSet(long now, long by, Effects out) {
    core.members()
        .all()
        .filter(entry -> entry.awayUntil() > 0)
        .toList()
        .forEach(entry -> begin(now, entry, entry.awayUntil() + by, out));
  }

  /** A maintenance has had its time: who is not back by now is missed. */
  public void over(long now, Wakeup.AwayOver wakeup, Effects out) {
    Entry entry = core.members().get(wakeup.node());
    if (entry == null || entry.awayUntil() != wakeup.until()) {
      return;
    }
    away(entry, 0);
    if (entry.shown()) {
      String back = entry.present() ? "" : " and the member has not returned";
      out.changed(
          new MemberChange(
              MemberEventType.UPDATE,
              entry.record(now),
              "maintenance expired" + back,
              Evidence.NONE));
    }
  }

  /** Keeps nothing of a member that never was away. */
  private static void away(Entry entry, long until) {
    if (entry.awayUntil() != until) {
      entry.awayUntil(until);
    }
  }
}
