package io.gossip.monitoring;

import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.services.MinorityWait;
import io.gossip.services.Standing;
import io.gossip.services.calls.Absence;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.keyed.Settings;
import java.util.function.Consumer;

/**
 * Finds out from a member's {@link Standing} when it was cut off, paused or seeking, and when it
 * has returned. Has no timer, and is confined to the peer's event loop.
 */
public final class OwnAbsence {
  /** No problem arises from a shorter absence. */
  private static final long SHORTEST_MILLIS = CallSeries.FAILING_MILLIS;

  private static final long NEVER = Long.MAX_VALUE;

  /** Why a member was absent. */
  public enum Kind {
    SEEKING,
    CUT_OFF,
    PAUSED
  }

  /** An absence that has ended. */
  public record Return(Kind kind, Absence absence) {}

  private final Monitoring monitoring;
  private final MinorityWait wait;
  private final Consumer<Return> listener;
  private long ranAt = NEVER;
  private long listeningSince;
  private long seekingSince = NEVER;
  private long cutSince = NEVER;
  private long contactAt = NEVER;
  private long accusedAt = Long.MIN_VALUE;
  private long silenceEndedAt = Long.MIN_VALUE;
  private boolean silent;
  private boolean minority;

  public OwnAbsence(Monitoring monitoring, Consumer<Return> listener) {
    this.monitoring = monitoring;
    this.listener = listener;
    this.listeningSince = monitoring.now();
    this.wait = new MinorityWait(Settings.DEFAULT_TAKEOVER_DELAY_MILLIS, monitoring::seedSearch);
  }

  public void changed(MemberEvent event) {
    wait.changed(monitoring.now(), event);
    if (event.member().self() && event.type() == MemberEventType.ALIVE) {
      accusedAt = monitoring.now();
    }
  }

  /** Notes that a member that was silent for some time has responded. */
  public void contact() {
    if (cutSince != NEVER) {
      contactAt = Math.min(contactAt, monitoring.now());
    }
  }

  /** Notes that all other members have left or were removed, so that none can return. */
  public void alone() {
    cutSince = NEVER;
    contactAt = NEVER;
  }

  /** Whether it receives nothing, or most members do not respond. */
  public boolean cutOff() {
    return awaitsReturn() && (silent || minority);
  }

  /** Whether it is cut off, or has contact again but does not know yet which side was absent. */
  public boolean awaitsReturn() {
    return cutSince != NEVER;
  }

  /** When packets last arrived again after a suspected cut; far in the past if never. */
  public long silenceEndedAt() {
    return silenceEndedAt;
  }

  /**
   * Call it at least once a second, because a longer gap counts as a pause.
   *
   * @param silentMillis for how long the peer has received nothing; 0 if that is not unusual
   * @param accompanied whether any other member is present
   * @param suspectedSince the time of the first suspicion of the current incident
   */
  public void advance(long silentMillis, boolean accompanied, long suspectedSince) {
    long now = monitoring.now();
    if (ranAt < now - SHORTEST_MILLIS) {
      listeningSince = now;
      if (accompanied) {
        returned(Kind.PAUSED, ranAt, now);
      }
    }
    ranAt = now;
    if (!accompanied && cutSince == NEVER) {
      listeningSince = now; // No other member could have sent anything.
    }

    if (monitoring.seedSearch().open()) {
      seekingSince = monitoring.seedSearch().since();
      return;
    }
    if (seekingSince != NEVER && accompanied) {
      returned(Kind.SEEKING, seekingSince, now);
    }
    seekingSince = NEVER;
    watchCut(now, Math.min(silentMillis, now - listeningSince), accompanied, suspectedSince);
  }

  private void watchCut(long now, long silentMillis, boolean accompanied, long suspectedSince) {
    boolean wasSilent = silent;
    boolean wasMinority = minority;
    silent = silentMillis >= SHORTEST_MILLIS;
    minority = wait.waitMillis(now) > 0 && wait.standing(now) == Standing.CUT_OFF;
    if (wasSilent && !silent && awaitsReturn()) {
      silenceEndedAt = now;
    }
    if ((silent && accompanied) || (minority && !wasMinority)) {
      cutSince = Math.min(cutSince, silent ? now - silentMillis : suspectedSince);
      contactAt = NEVER;
    } else if (cutSince != NEVER && !silent && (wasSilent || !wait.outnumbered())) {
      contact();
    }

    // Without an accusation, the others were absent themselves, and this member is not to blame.
    boolean back = contactAt != NEVER && accusedAt >= cutSince;
    if (back) {
      returned(Kind.CUT_OFF, cutSince, now);
    }
    if (back || (contactAt < now - Absence.CATCH_UP_MILLIS && !minority)) {
      cutSince = NEVER;
      contactAt = NEVER;
    }
  }

  private void returned(Kind kind, long since, long until) {
    if (until - since >= SHORTEST_MILLIS) {
      listener.accept(new Return(kind, new Absence(since, until)));
    }
  }
}
