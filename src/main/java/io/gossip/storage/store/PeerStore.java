package io.gossip.storage.store;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Where things are kept. One writer, nothing blocks the caller. */
public interface PeerStore {
  /** Of what was refused only so many are kept: strangers can cause them. */
  int MAX_REFUSED = 1_000;

  /** Gone peers beyond this number are forgotten, those seen longest ago first. */
  int MAX_PEERS = 20_000;

  /**
   * Why nothing outlives the process at the moment though it should; empty if all is well.
   * Thread-safe.
   */
  default String problem() {
    return "";
  }

  /** Describes a recent fault that the store has repaired; empty if there was none. Thread-safe. */
  default String notice() {
    return "";
  }

  /** Writes the store again if its files were deleted or replaced. Each write does this too. */
  default Future<Void> verify() {
    return Future.succeededFuture();
  }

  /** How often it could not be opened; only ever rises. */
  default long refusals() {
    return 0;
  }

  Future<Optional<Identity>> identity();

  /** All peers that are remembered, by name; gone ones too. */
  Future<List<Member>> peers();

  /** One of them, if it is remembered. */
  Future<Optional<Member>> peer(String name);

  /**
   * The last events, oldest first.
   *
   * @param limit 0 or more
   */
  Future<List<MemberEvent>> history(int limit);

  /**
   * The last events of one member, oldest first.
   *
   * @param until epoch milliseconds: later ones are left out
   * @param limit 0 or more
   */
  Future<List<MemberEvent>> history(String name, long until, int limit);

  /**
   * The last events after one moment and up to another, oldest first.
   *
   * @param from epoch milliseconds: only later ones
   * @param until epoch milliseconds: not later ones
   * @param limit 0 or more
   */
  Future<List<MemberEvent>> between(long from, long until, int limit);

  /**
   * The {@link io.gossip.bus.internal.FailureEvents} of a period, oldest first.
   *
   * @param from epoch milliseconds, exclusive
   * @param until epoch milliseconds, inclusive
   * @param limit the number of failures and starts, of which the newest are returned
   */
  Future<List<MemberEvent>> failures(long from, long until, int limit);

  /** The same for one member, since the start of the history. */
  Future<List<MemberEvent>> failures(String name, long until, int limit);

  /** Up to when events have been deleted. */
  Future<HistoryStart> start();

  /** All keys of shared state that are remembered, by owner and key. */
  Future<List<StateEntry>> state();

  /**
   * The last event of each name up to then, in the order in which they were heard. It may be one
   * that {@link #prune} has removed from the history. Empty for a moment before the history.
   *
   * @param until epoch milliseconds
   */
  Future<List<MemberEvent>> lastOfEach(long until);

  /**
   * Who saw another group between two moments, the first first.
   *
   * @param from epoch milliseconds: those that were over by then are left out
   * @param until epoch milliseconds: those that began later are left out
   * @param limit 0 or more: the newest
   */
  Future<List<Disagreement>> disagreements(long from, long until, int limit);

  /**
   * The newest notes of a period, oldest first.
   *
   * @param from epoch milliseconds, exclusive
   * @param until epoch milliseconds, inclusive
   */
  Future<List<HistoryNote>> notes(long from, long until, int limit);

  /** Like {@link #notes}, for the notes that a busy application would displace. */
  Future<List<HistoryNote>> notesWithoutUserEvents(long from, long until, int limit);

  /** Stores all of it or nothing; when it succeeds, it outlives a crash if the kind can. */
  Future<Void> write(Batch batch);

  /** Stores who did what, all of it or nothing. */
  Future<Void> keep(List<AuditEntry> entries);

  /**
   * Who did what after one moment and up to another, oldest first.
   *
   * @param from epoch milliseconds: only later ones
   * @param until epoch milliseconds: not later ones
   * @param limit 0 or more: the newest
   */
  Future<List<AuditEntry>> audit(long from, long until, int limit);

  /**
   * Forgets old events and who did what so long ago, and state that expired before.
   *
   * @param before epoch milliseconds: older ones go
   * @param maxEvents of what is left, the newest stay; as many of what somebody did
   */
  Future<Void> prune(long before, int maxEvents);

  /**
   * Lets go of the store for good.
   *
   * @param now epoch milliseconds at which those who are present were last seen
   */
  Future<Void> close(long now);
}
