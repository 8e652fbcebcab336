package io.gossip.integration.cluster.raft;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends this node's calls to the leader, and follows redirects. */
final class RequestRouter {
  /** Conflicting redirects during an election must not multiply the traffic. */
  private static final long RESEND_MILLIS = 200;

  private final Host host;
  private final Consensus consensus;
  private final Outbox outbox;
  private final Requests requests;
  private String leader = "";

  private boolean resendDue;
  private long resendAt = Long.MIN_VALUE;

  RequestRouter(Host host, Consensus consensus, Outbox outbox, Requests requests) {
    this.host = host;
    this.consensus = consensus;
    this.outbox = outbox;
    this.requests = requests;
  }

  CompletableFuture<Outcome> submit(Operation operation, long timeoutMillis) {
    CompletableFuture<Outcome> outcome = requests.add(operation, host.now(), timeoutMillis);
    requests.advance(host.now(), this::send);
    return outcome;
  }

  void answered(ControlMessage.Response response) {
    requests.answered(host.now(), response.life(), response.number(), response.outcome());
    requests.advance(host.now(), this::send);
  }

  void redirected(String from, String hint) {
    if (from.equals(leader)) {
      leader = "";
      if (!hint.equals(from)) {
        follow(hint);
      }
    }
  }

  /** Switches to a new leader, if it is present. */
  void follow(String node) {
    if (!node.equals(leader) && host.nodes().contains(node)) {
      leader = node;
      retry(true);
    }
  }

  /** Resends overdue calls, and soon all unanswered ones if the leader has changed. */
  void retry(boolean leaderChanged) {
    resendDue = (resendDue || leaderChanged) && !requests.isEmpty();
    boolean all = resendDue && host.now() >= resendAt;
    if (all) {
      resendDue = false;
      resendAt = host.now() + RESEND_MILLIS;
    }

    // Repeating large requests would only slow down those that are still in transit.
    requests.retry(
        host.now(),
        all,
        operation ->
            (operation.size() < Outbox.LARGE_BYTES
                    || outbox.backlog(leader) < Outbox.MAX_BACKLOG_BYTES / 2)
                && send(operation));
  }

  private boolean send(Operation operation) {
    GroupView view = consensus.group();
    List<String> nodes = host.nodes();
    if (consensus.leads()) {
      leader = host.self();
    } else if (view != null && !nodes.contains(leader)) {
      List<String> voters = view.voterNodes().stream().filter(nodes::contains).toList();
      leader = voters.isEmpty() ? "" : voters.get(host.random().nextInt(voters.size()));
    }
    if (leader.isEmpty()) {
      return false;
    }
    TermWitness witness = operation.kind().reads() ? consensus.witness() : null;
    outbox.send(leader, new ControlMessage.Request(operation, true, witness));
    return true;
  }
}
