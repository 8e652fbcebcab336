package io.gossip.core.protocol.table;

import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** One running suspicion: who raised it, who confirmed it, and when it ends. */
public final class Suspicion {
  private static final int MAX_WAITS_AFTER_STALLS = 1;
  private static final long SAME_WAIT_MILLIS = 100;

  private final String accuser;
  private final long started;
  private final int k;
  private final long minMillis;
  private final long maxMillis;
  private final Set<String> confirmers = new LinkedHashSet<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private long postponedTo = Long.MIN_VALUE;
  private boolean partOfCut;
  private long heldUntil = Long.MIN_VALUE;
  private long waitedAt = Long.MIN_VALUE;
  private int waitsAfterStalls;

  /**
   * @param k confirmations that make it as short as it gets
   * @param minMillis its length with k confirmations, or with k below 1
   * @param maxMillis its length without any
   */
  public Suspicion(String accuser, long started, int k, long minMillis, long maxMillis) {
    this.accuser = accuser;
    this.started = started;
    this.k = k;
    this.minMillis = minMillis;
    this.maxMillis = maxMillis;
  }

  /** Counts a confirmation; false if it tells nothing new or no more are needed. */
  public boolean confirm(String from) {
    return wouldCount(from) && confirmers.add(from);
  }

  /** Whether a confirmation by this member would shorten the suspicion. */
  public boolean wouldCount(String from) {
    return confirmers.size() < k && !raisedBy(from);
  }

  /** Whether the member is the accuser or has confirmed the suspicion. */
  public boolean raisedBy(String member) {
    return member.equals(accuser) || confirmers.contains(member);
  }

  /** Keeps what we tried meanwhile: the first attempts and the last ones. */
  public void note(List<Attempt> tried) {
    for (Attempt attempt : tried) {
      if (attempts.size() >= Evidence.MAX_ATTEMPTS) {
        attempts.remove(Evidence.MAX_ATTEMPTS / 2);
      }
      attempts.add(attempt);
    }
  }

  public List<Attempt> attempts() {
    return attempts;
  }

  /** As users are told of it. */
  public Evidence.Accusation accusation() {
    return new Evidence.Accusation(accuser, confirmers(), started, endsAt() - started);
  }

  /** Gives the member more time, as the silence may be ours. */
  public void postpone(long until) {
    postponedTo = until;
  }

  /**
   * Counts a wait for the socket buffer to be read. Timers that fire together share one wait.
   *
   * @return false if the suspicion has had all its waits
   */
  public boolean waitAfterStall(long now) {
    if (now > waitedAt + SAME_WAIT_MILLIS) {
      waitsAfterStalls++;
      waitedAt = now;
    }
    return waitsAfterStalls <= MAX_WAITS_AFTER_STALLS;
  }

  /** Lets the minimum timeout start again, but not beyond the end without any confirmation. */
  public void hold(long now) {
    heldUntil = Math.min(now + minMillis, started + timeoutMillis(0, k, minMillis, maxMillis));
  }

  /** Whether this peer found that the member's port refuses connections, so its host responds. */
  public boolean refused() {
    return attempts.stream().anyMatch(attempt -> attempt.outcome() == Evidence.Outcome.REFUSED);
  }

  /** Records that another member is suspected at the same time. */
  public void markPartOfCut() {
    partOfCut = true;
  }

  public boolean partOfCut() {
    return partOfCut;
  }

  public boolean postponed() {
    return postponedTo != Long.MIN_VALUE;
  }

  public long postponedTo() {
    return postponedTo;
  }

  public long started() {
    return started;
  }

  public String accuser() {
    return accuser;
  }

  public List<String> confirmers() {
    return new ArrayList<>(confirmers);
  }

  public long endsAt() {
    return Math.max(heldUntil, started + timeoutMillis(confirmers.size(), k, minMillis, maxMillis));
  }

  /** Share of it that has run, 0 to 1. */
  double share(long now) {
    long length = Math.max(1, endsAt() - started);
    return Math.min(1.0, Math.max(0.0, (double) (now - started) / length));
  }

  /**
   * Time that a suspect has from its first suspicion on, in milliseconds (Lifeguard §IV-B).
   *
   * @param confirmations independent ones, the first suspicion not counted
   * @param k confirmations after which the shortest time holds; below 1 it always holds
   */
  public static long timeoutMillis(int confirmations, int k, long minMillis, long maxMillis) {
    if (k < 1) {
      return minMillis;
    }
    double share = Math.log(confirmations + 1.0) / Math.log(k + 1.0);
    double seconds = maxMillis / 1000.0 - share * (maxMillis - minMillis) / 1000.0;
    return Math.max(minMillis, (long) Math.floor(1000.0 * seconds));
  }
}
