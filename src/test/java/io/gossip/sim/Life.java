package io.gossip.sim;

import java.util.ArrayList;
import java.util.List;

/** One process of a {@link Lifecycle}, from its start to its end, and what was done to it. */
final class Life {
  /** Why a process is not with its cluster. */
  enum Absence {
    /** Its seed's name has no address yet, or it has just started or rejoined. */
    JOINING,
    PAUSED,
    CUT_OFF,
    /** It has called {@code leave}. */
    LEFT
  }

  private record Period(Absence absence, long from, long until) {}

  private final SimPeer peer;
  private final long startedAt;
  private final List<Period> periods = new ArrayList<>();
  private boolean leaving;
  private boolean running = true;

  Life(SimPeer peer, long startedAt) {
    this.peer = peer;
    this.startedAt = startedAt;
  }

  /** A restart under the same name has the same {@code SimPeer}, and another {@code Life}. */
  SimPeer peer() {
    return peer;
  }

  String name() {
    return peer.name();
  }

  long startedAt() {
    return startedAt;
  }

  boolean running() {
    return running;
  }

  /** Whether the application can call it. A node refuses calls once its leave has begun. */
  boolean acceptsCalls() {
    return running && !leaving;
  }

  void leaving(boolean value) {
    leaving = value;
  }

  void ended() {
    running = false;
  }

  void absent(Absence absence, long from, long until) {
    periods.add(new Period(absence, from, until));
  }

  /** Whether it was absent for this reason at any time between two instants. */
  boolean was(Absence absence, long from, long until) {
    return longest(absence, from, until) > 0;
  }

  /** The whole length of the longest such absence; 0 if there was none. */
  long longest(Absence absence, long from, long until) {
    return periods.stream()
        .filter(period -> period.absence == absence && period.from <= until && period.until >= from)
        .mapToLong(period -> period.until - period.from)
        .max()
        .orElse(0);
  }

  @Override
  public String toString() {
    return name() + " (started at " + (startedAt - Simulation.START) + " ms)";
  }
}
