package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.rules.Action;
import io.gossip.shareddata.raft.rules.Action.Simple;
import io.gossip.shareddata.raft.rules.Event;
import io.gossip.shareddata.raft.rules.GroupFacts;
import io.gossip.shareddata.raft.rules.GroupRules;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An orderly leave: keeps this node's replica running until the group no longer needs it. */
final class Handover {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);
  private static final long POLL_MILLIS = 20;
  private static final long NOTIFY_MILLIS = 100;

  /** Possible successors are notified too, so that those without MicroRaft can say so. */
  private static final int CANDIDATES = 5;

  private final Host host;
  private final Settings settings;
  private final LocalReplica local;
  private final GroupObserver observer;
  private final Outbox outbox;
  private final NodeTracker nodeTracker;
  private final Quorum quorum;
  private final CopyTransfer transfer;
  private final CompletableFuture<Optional<String>> done = new CompletableFuture<>();
  private @Nullable DataCopy parting;
  private long notifyAt = Long.MIN_VALUE;

  Handover(
      Host host,
      Settings settings,
      LocalReplica local,
      GroupObserver observer,
      Outbox outbox,
      NodeTracker nodeTracker,
      Quorum quorum,
      CopyTransfer transfer) {
    this.host = host;
    this.settings = settings;
    this.local = local;
    this.observer = observer;
    this.outbox = outbox;
    this.nodeTracker = nodeTracker;
    this.quorum = quorum;
    this.transfer = transfer;
  }

  /** Completes with the reason why the handover has failed, if it has. */
  CompletableFuture<Optional<String>> start(long limitMillis) {
    nodeTracker.markLeaving(host.self(), true);
    poll(host.now(), limitMillis);
    return done;
  }

  private void poll(long startedAt, long limitMillis) {
    long elapsed = host.now() - startedAt;
    GroupView view = local.effectiveView();
    if (view != null && !settings.client() && host.now() >= notifyAt) {
      // The second half of the limit is reserved for shrinking the group instead.
      announceLeave(view, elapsed < limitMillis / 2);
    }
    GroupFacts known = observer.facts();
    boolean lastNode = nodeTracker.allLeaving() && (!nodeJoining() || elapsed >= limitMillis / 2);
    boolean stranded =
        quorum.missing()
            && !(GroupRules.recoverable(known)
                && nodeTracker.able().size() >= settings.expectNodes());
    Action action = GroupRules.decide(known, new Event.Closing(lastNode, stranded));
    if (view == null || action == Simple.CLOSE) {
      if (lastNode && local.replica() != null) {
        reportLastCopy();
      }
      finish(Optional.empty());
    } else if (action == Simple.PASS_COPY && !nodeTracker.allLeaving() && passCopy(view)) {
      finish(Optional.empty());
    } else if (elapsed >= limitMillis) {
      giveUp("it did not finish within " + limitMillis + " ms (option handoverMillis)");
    } else {
      host.after(POLL_MILLIS, () -> poll(startedAt, limitMillis));
    }
  }

  /**
   * Tells the group and the other closing nodes, even if this node has nothing to hand over. They
   * would otherwise wait for it as a successor if the gossip about its leave is lost.
   */
  private void announceLeave(GroupView view, boolean canWait) {
    notifyAt = host.now() + NOTIFY_MILLIS;
    var leaving = new ControlMessage.Leaving(canWait);
    Stream.of(
            view.memberNodes().stream(),
            nodeTracker.candidates().stream().limit(CANDIDATES),
            host.nodes().stream().filter(nodeTracker::leaving))
        .flatMap(each -> each)
        .distinct()
        .filter(host.nodes()::contains)
        .forEach(node -> outbox.send(node, leaving));
  }

  /**
   * A member that has just joined may be the replacement that should inherit the data. It can hold
   * a lock before this node lists it, and a group without that grant would give the lock out again.
   */
  private boolean nodeJoining() {
    Replica replica = local.replica();
    return host.awaitsDescription()
        || (replica != null
            && replica.state().callers().keySet().stream().anyMatch(nodeTracker::callerJoining));
  }

  private void reportLastCopy() {
    DataSummary data = local.summary();
    if (data.size() > 0) {
      LOG.warn(
          "No remaining node can take over the shared data (map entries and counters: {}). It is lost unless a node that this one cannot reach has a copy",
          data.size());
    }
  }

  /** Tells all nodes if no successor exists, so that they need not wait for one. */
  private void finish(Optional<String> failure) {
    GroupView view = local.effectiveView();
    if (view != null && view.voterNodes().contains(host.self())) {
      host.nodes().forEach(node -> outbox.send(node, new ControlMessage.Abandoned()));
    }
    done.complete(failure);
  }

  /** Leaves this node's copy with a node that stays. Returns whether there is no more to do. */
  private boolean passCopy(GroupView view) {
    DataCopy current = local.copy();
    if (parting == null || current == null || !parting.position().equals(current.position())) {
      parting = local.copyWithTail();
    }
    DataCopy copy = parting;
    // A member is likely to have the data already.
    List<String> heirs =
        nodeTracker.staying().stream()
            .sorted(Comparator.comparing(node -> !view.memberNodes().contains(node)))
            .toList();
    if (copy == null) {
      return true;
    }
    boolean passed = transfer.send(copy, heirs.get(0));
    if (passed) {
      LOG.warn(
          "Leaving without a quorum. {} holds a copy of maps, locks and counters for 'gossip recover'",
          heirs.get(0));
    }
    return passed;
  }

  private void giveUp(String cause) {
    finish(Optional.of(cause));
  }
}
