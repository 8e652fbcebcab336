package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Reads all pages of a map from a copy of the data. */
public final class AllEntries {
  private AllEntries() {}

  /** Returns keys and values in turn. */
  public static List<Bytes> of(DataStateMachine state, String map) {
    List<Bytes> all = new ArrayList<>();
    for (Operation request = Listing.first(map, true); request != null; ) {
      Outcome page = state.look(request);
      all.addAll(page.all());
      request = Listing.next(request, page);
    }
    return all;
  }
}
