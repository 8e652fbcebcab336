package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.rules.DataSet;
import io.gossip.shareddata.raft.rules.GroupRules;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An operator's {@code recover}: chooses between sets of data, and replaces a lost quorum. */
final class RecoveryCommand {
  /** The data ID to keep, if one was named, and the succession that has lost its quorum. */
  private record Open(
      @Nullable Long keep, long succession, long deadline, CompletableFuture<Group> result) {}

  private final Host host;
  private final LocalReplica local;
  private final Quorum quorum;
  private final Announcer announcer;
  private final GroupObserver observer;
  private final Bootstrap bootstrap;
  private final QuorumAdvice advice;
  private final Supplier<@Nullable String> problems;
  private @Nullable Open open;

  RecoveryCommand(
      Host host,
      LocalReplica local,
      Quorum quorum,
      Announcer announcer,
      GroupObserver observer,
      Bootstrap bootstrap,
      QuorumAdvice advice,
      Supplier<@Nullable String> problems) {
    this.advice = advice;
    this.problems = problems;
    this.host = host;
    this.local = local;
    this.quorum = quorum;
    this.announcer = announcer;
    this.observer = observer;
    this.bootstrap = bootstrap;
  }

  /** See {@link Consensus#recover}. Concurrent requests without an ID share one attempt. */
  CompletableFuture<Group> start(@Nullable String keep, long timeoutMillis) {
    if (open != null) {
      return keep == null ? open.result : refuse("Another recovery is in progress");
    }
    GroupView view = local.effectiveView();
    if (view == null) {
      return refuse(
          observer.conflict().isEmpty()
              ? "Nothing to recover: this node knows of no shared data"
              : "The option dataId of this node names other data than the cluster has. Correct it, and restart the node");
    }
    List<DataSet> conflict = observer.conflict();
    List<String> ids =
        conflict.isEmpty()
            ? List.of(Long.toString(view.group().dataId()))
            : conflict.stream().map(dataSet -> GroupObserver.id(dataSet, conflict)).toList();
    if (keep != null && !ids.contains(keep)) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "keep must be one of the data IDs " + ids + ", was " + keep));
    }
    if (conflict.isEmpty() && quorum.present(view)) {
      String problem = problems.get();
      return refuse(
          problem == null
              ? "Nothing to recover: the voters have a quorum"
              : "Cannot recover while a majority of the voters is running: "
                  + problem
                  + ". To give up some voters, stop them first");
    }
    Optional<String> refusal =
        conflict.isEmpty() ? advice.refusal(view, keep != null) : Optional.empty();
    if (refusal.isPresent()) {
      return refuse(refusal.get());
    }
    Group kept = view.group();
    if (!conflict.isEmpty()) {
      if (keep == null) {
        return refuse(
            "Several sets of data exist: " + ids + ". Choose one with 'gossip recover --keep ID'");
      }
      DataSet chosen = conflict.get(ids.indexOf(keep));
      kept = chosen.group();
      if (conflict.stream()
          .anyMatch(dataSet -> dataSet.pinned() && !dataSet.group().related(chosen.group()))) {
        return refuse(
            "Cannot keep "
                + keep
                + ": some nodes require other data with the option dataId. Stop them, or restart them without it");
      }
      if (vanished(chosen) && conflict.stream().anyMatch(dataSet -> !dataSet.holders().isEmpty())) {
        return refuse(
            "Cannot keep "
                + keep
                + ": its voters are running, but no node has a copy of it. Restore their directories, or keep other data");
      }
      announcer.announceVerdict(GroupRules.verdict(chosen, conflict, true));
    }
    open =
        new Open(
            keep == null ? null : kept.dataId(),
            kept.succession(),
            host.now() + Math.min(timeoutMillis, Integer.MAX_VALUE),
            new CompletableFuture<>());
    bootstrap.command(keep != null);
    return open.result;
  }

  /**
   * After a sole voter was rolled back, its clients still follow the branch that it has lost. The
   * voter would give up its data for that branch, in which it can never be elected.
   */
  private boolean vanished(DataSet dataSet) {
    return dataSet.holders().isEmpty()
        && dataSet.service() == Service.DOWN
        && !dataSet.unreported()
        && host.nodes().containsAll(dataSet.view().voterNodes());
  }

  private static CompletableFuture<Group> refuse(String cause) {
    return CompletableFuture.failedFuture(new IllegalStateException(cause));
  }

  /** Ends a request that has succeeded, become unnecessary or timed out. */
  void tick(GroupView view) {
    Open request = open;
    if (request == null) {
      return;
    }
    boolean recovered = view.group().succession() > request.succession;
    // If no copy of the chosen data is left, its successor starts empty, under a new data ID.
    boolean chosen =
        request.keep == null
            || request.keep == view.group().dataId()
            || (recovered
                && view.group().startedEmpty()
                && view.group().founder().equals(host.self()));
    // The most advanced copy may be on a node that does not follow the chosen group yet.
    boolean united = chosen && !observer.undecided();
    observer.declareLostUntil(united ? request.deadline : Long.MIN_VALUE);
    if (request.keep == null
        ? recovered
        : united && !local.leader().isEmpty() && quorum.present(view)) {
      withdraw();
      request.result.complete(view.group());
    } else if (request.keep == null && quorum.present(view)) {
      fail(new IllegalStateException("Nothing to recover: the quorum has returned"));
    } else if (host.now() >= request.deadline) {
      fail(
          new TimeoutException(
              "Recovery timed out: "
                  + (united ? bootstrap.describe() : "some nodes still follow other data")));
    }
  }

  void fail(Exception cause) {
    Open request = open;
    if (request != null) {
      withdraw();
      request.result.completeExceptionally(cause);
    }
  }

  private void withdraw() {
    open = null;
    observer.declareLostUntil(Long.MIN_VALUE);
    bootstrap.endCommand();
  }
}
