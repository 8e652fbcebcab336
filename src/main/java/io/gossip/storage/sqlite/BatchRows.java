package io.gossip.storage.sqlite;

import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.vertx.sqlclient.Tuple;
import java.util.List;

/**
 * A batch as the rows of {@link SqliteStore}'s statements. To make them is most of the work of a
 * write beside the disk's, and may be done on any thread.
 */
record BatchRows(
    List<Tuple> identity,
    List<Tuple> peers,
    List<Tuple> forgotten,
    List<Tuple> events,
    List<Tuple> state,
    List<Tuple> stateGone,
    List<Tuple> disagreements,
    List<Tuple> notes) {
  static BatchRows of(Batch batch) {
    return new BatchRows(
        batch.identity().map(BatchRows::of).stream().toList(),
        batch.peers().stream().filter(row -> !row.forgotten()).map(MemberRows::ofPeer).toList(),
        batch.peers().stream()
            .filter(PeerRow::forgotten)
            .map(row -> Tuple.of(row.member().name()))
            .toList(),
        batch.events().stream().map(MemberRows::ofEvent).toList(),
        StateRows.saved(batch.state()),
        StateRows.deleted(batch.state()),
        batch.disagreements().stream().map(DisagreementRows::tuple).toList(),
        batch.notes().stream().map(NoteRows::tuple).toList());
  }

  private static Tuple of(Identity known) {
    String key = known.signingKey().isEmpty() ? null : known.signingKey();
    return Tuple.of(
        known.name(), known.reserved(), key, known.setup().isEmpty() ? null : known.setup());
  }
}
