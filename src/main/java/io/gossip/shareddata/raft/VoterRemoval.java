package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** An operator's removal of a stopped voter: asks the leader until its view shows the result. */
record VoterRemoval(Host host, ConsensusStatus status, Outbox outbox, String node, String name) {
  private static final long POLL_MILLIS = 100;

  /** See {@link Consensus#removeVoter}. */
  CompletableFuture<Void> start(long timeoutMillis) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    poll(host.now() + Math.min(timeoutMillis, Integer.MAX_VALUE), done);
    return done;
  }

  private void poll(long deadline, CompletableFuture<Void> done) {
    GroupView view = status.group();
    Endpoint voter = view == null ? null : voter(view);
    if (voter == null) {
      done.complete(null);
      return;
    }
    String refusal =
        host.nodes().contains(node)
            ? "it is running. Decommission it on its own node, or stop it first"
            : status.problem();
    if (refusal != null) {
      done.completeExceptionally(new IllegalStateException(failure(refusal)));
    } else if (host.now() >= deadline) {
      done.completeExceptionally(
          new TimeoutException(
              failure(
                  "the leader has not removed it. A majority of the voters must be up to date")));
    } else {
      String leader = status.leader();
      if (!leader.isEmpty()) {
        outbox.send(leader, new ControlMessage.RemoveVoter(voter));
      }
      host.after(POLL_MILLIS, () -> poll(deadline, done));
    }
  }

  private String failure(String cause) {
    return "Cannot decommission " + name + ": " + cause;
  }

  private @Nullable Endpoint voter(GroupView view) {
    return view.voters().stream().filter(each -> each.node().equals(node)).findAny().orElse(null);
  }
}
