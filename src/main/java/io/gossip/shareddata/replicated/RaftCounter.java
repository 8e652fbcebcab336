package io.gossip.shareddata.replicated;

import io.gossip.shareddata.encoding.SummedCounter;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.vertx.core.Future;

/** A counter that is replicated with Raft. */
record RaftCounter(RaftAgreement agreement, String name) implements SummedCounter {
  @Override
  public Future<Long> get() {
    return agreement.ask(Kind.COUNT, name).map(Outcome::number);
  }

  @Override
  public Future<Long> addAndGet(long value) {
    return agreement.ask(Operation.add(name, value)).map(Outcome::number);
  }

  @Override
  public Future<Boolean> compareAndSet(long expected, long value) {
    return agreement.ask(Operation.setIf(name, expected, value)).map(Outcome::done);
  }
}
