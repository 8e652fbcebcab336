package io.gossip.shareddata.raft.message;

import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;

/**
 * The term of a caller's replica, observed after a read was invoked.
 *
 * <p>Before a leader answers a read, a majority must confirm that no later term had begun when the
 * read was invoked. A request with a witness is such a confirmation, just like the response to a
 * heartbeat. If the caller and the leader form a majority, no further message is needed. No clock
 * is involved.
 */
public record TermWitness(Group group, Endpoint replica, int term) {
  /** Whether the witness and the leader are a majority of the voters, in the leader's term. */
  public boolean confirms(Endpoint leader, GroupView view) {
    return term == view.term()
        && view.voters().size() <= 3
        && !replica.equals(leader)
        && view.voters().contains(replica)
        && view.voters().contains(leader)
        && group.equals(view.group());
  }

  void write(ByteWriter out) {
    group.write(out);
    replica.write(out);
    out.number(term);
  }

  static TermWitness read(ByteReader in) {
    return new TermWitness(Group.read(in), Endpoint.read(in), in.small());
  }
}
