package io.gossip.shareddata.raft.client;

import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.message.TermWitness;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends this node's calls to the leader, and follows redirects. */
public final class RequestRouter {
  /** Conflicting redirects during an election must not multiply the traffic. */
  private static final long RESEND_MILLIS = 200;

  private final Host host;
  private final CallerContext context;
  private final Outbox outbox;
  private final Requests requests;
  private String leader = "";
  private long term;

  private boolean resendDue;
  private long resendAt = Long.MIN_VALUE;

  public RequestRouter(Host host, CallerContext context, Outbox outbox, Requests requests) {
    this.host = host;
    this.context = context;
    this.outbox = outbox;
    this.requests = requests;
  }

  public CompletableFuture<Outcome> submit(Operation operation, long timeoutMillis) {
    CompletableFuture<Outcome> outcome = requests.add(operation, host.now(), timeoutMillis);
    advance();
    return outcome;
  }

  public void answered(ControlMessage.Response response) {
    requests.answered(host.now(), response.life(), response.number(), response.outcome());
    advance();
  }

  /** New calls do not overtake those that must be sent again. */
  private void advance() {
    if (resendDue) {
      retry(false);
    } else {
      requests.advance(host.now(), this::send);
    }
  }

  /** The node to which calls are sent; empty if there is none. */
  public String target() {
    return leader;
  }

  public void redirected(String from, String hint) {
    if (from.equals(leader)) {
      leader = "";
      resendDue = true;
      if (!hint.equals(from)) {
        follow(hint);
      }
    }
  }

  /** Forgets the leader of a group that this node has left. */
  public void reset() {
    leader = "";
    term = 0;
    resendAt = Long.MIN_VALUE;
  }

  /** Switches to the leader of a term. Unlike a redirect, this is no guess and need not wait. */
  public void elected(long inTerm, String node) {
    if (inTerm > term && host.nodes().contains(node)) {
      term = inTerm;
      leader = "";
      resendAt = Long.MIN_VALUE;
    }
    follow(node);
  }

  /** Switches to a new leader, if it is present. */
  private void follow(String node) {
    if (!node.equals(leader) && host.nodes().contains(node)) {
      leader = node;
      retry(true);
    }
  }

  /** Resends overdue calls, and soon all unanswered ones if the leader has changed. */
  public void retry(boolean leaderChanged) {
    resendDue = (resendDue || leaderChanged) && !requests.isEmpty();
    boolean all = resendDue;
    if (all) {
      if (host.now() < resendAt && !context.leads()) {
        return;
      }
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
    GroupView view = context.group();
    List<String> nodes = host.nodes();
    if (context.leads()) {
      leader = host.self();
    } else if (view != null && !nodes.contains(leader)) {
      List<String> voters = view.voterNodes().stream().filter(nodes::contains).toList();
      leader = voters.isEmpty() ? "" : voters.get(host.random().nextInt(voters.size()));
    }
    if (leader.isEmpty()) {
      resendDue = true;
      return false;
    }
    TermWitness witness = operation.kind().reads() ? context.witness() : null;
    outbox.send(
        leader,
        new ControlMessage.Request(operation, view == null ? 1 : view.group().origin(), witness));
    return true;
  }
}
