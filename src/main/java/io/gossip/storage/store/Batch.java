package io.gossip.storage.store;

import io.gossip.bus.internal.Disagreement;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.List;
import java.util.Optional;

/**
 * Writes that are stored together or not at all.
 *
 * @param identity if it changed; {@code reserved} is only ever raised
 * @param peers at most one row for each name
 * @param events in the order in which they were heard
 * @param state at most one entry for each key; those that are gone are deleted
 * @param disagreements each replaces the one of the same member and beginning
 * @param notes each is stored once, even if it is written again
 */
public record Batch(
    Optional<Identity> identity,
    List<PeerRow> peers,
    List<MemberEvent> events,
    List<StateEntry> state,
    List<Disagreement> disagreements,
    List<HistoryNote> notes) {
  public Batch {
    notes = List.copyOf(notes);
    disagreements = List.copyOf(disagreements);
    state = List.copyOf(state);
    peers = List.copyOf(peers);
    events = List.copyOf(events);
  }

  public Batch(Optional<Identity> identity, List<PeerRow> peers, List<MemberEvent> events) {
    this(identity, peers, events, List.of());
  }

  public Batch(
      Optional<Identity> identity,
      List<PeerRow> peers,
      List<MemberEvent> events,
      List<StateEntry> state) {
    this(identity, peers, events, state, List.of());
  }

  public Batch(
      Optional<Identity> identity,
      List<PeerRow> peers,
      List<MemberEvent> events,
      List<StateEntry> state,
      List<Disagreement> disagreements) {
    this(identity, peers, events, state, disagreements, List.of());
  }

  public static Batch of(Identity identity) {
    return new Batch(Optional.of(identity), List.of(), List.of());
  }

  public int rows() {
    int known = (identity.isPresent() ? 1 : 0) + peers.size() + state.size();
    return known + events.size() + disagreements.size() + notes.size();
  }
}
