package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import io.microraft.QueryPolicy;
import io.microraft.RaftNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves linearizable reads on the leader, without a log entry where that is safe. */
final class Reads {
  private final RaftNode raft;
  private final ReplicaData data;
  private final Writes writes;
  private final Predicate<TermWitness> formsMajority;

  /** The latest term in which MicroRaft served a read, and so had applied all earlier terms. */
  private int readTerm = -1;

  /**
   * Creates the read path of one replica.
   *
   * @param formsMajority whether this replica leads, and is a majority together with the witness
   */
  Reads(RaftNode raft, ReplicaData data, Writes writes, Predicate<TermWitness> formsMajority) {
    this.raft = raft;
    this.data = data;
    this.writes = writes;
    this.formsMajority = formsMajority;
  }

  /** Reads at the given time of the log. */
  CompletableFuture<Outcome> read(Operation operation, @Nullable TermWitness witness, long time) {
    if (data.state().seesExpired(operation, time)) {
      // Expiry is committed first. A later leader whose time is behind would otherwise return an
      // entry that this read has reported as expired.
      return writes
          .write(RaftCodec.newTerm(), data.state())
          .thenCompose(done -> read(operation, null, time));
    }
    if (witness != null && confirmedBy(witness)) {
      return CompletableFuture.completedFuture(data.state().look(operation));
    }
    int term = raft.getTerm().getTerm();
    return raft.<Outcome>query(
            operation, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
        .thenApply(
            done -> {
              readTerm = term;
              return done.getResult();
            });
  }

  private boolean confirmedBy(TermWitness witness) {
    // A new leader may not have applied a write that its predecessor has acknowledged.
    boolean current = readTerm == witness.term();
    // During a change of members, two voters need not be a majority of the new ones, which could
    // have elected another leader.
    boolean stable =
        raft.getCommittedMembers().getLogIndex() == raft.getEffectiveMembers().getLogIndex();
    return current && stable && formsMajority.test(witness);
  }
}
