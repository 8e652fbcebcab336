package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.client.RequestRouter;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.LogClock;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Reports;
import io.gossip.shareddata.raft.message.NodeReport;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.LogCategory;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.rules.Action;
import io.gossip.shareddata.raft.rules.Action.Reason;
import io.gossip.shareddata.raft.rules.Action.Simple;
import io.gossip.shareddata.raft.rules.DataSet;
import io.gossip.shareddata.raft.rules.Event;
import io.gossip.shareddata.raft.rules.GroupRules;
import io.gossip.shareddata.raft.store.DurableStore;
import io.gossip.shareddata.raft.store.Persistence;
import io.gossip.shareddata.raft.store.StoredReplica;
import io.gossip.shareddata.raft.store.StoredState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks {@link GroupRules} what to do about groups and replicas, and does it. */
final class GroupControl {
  private static final Logger LOG = LoggerFactory.getLogger(LogCategory.RAFT);

  /** One change can make another one due, such as a replica in a newly followed group. */
  private static final int MAX_STEPS = 4;

  private static final long COMMIT_MILLIS = 10_000;

  private final Host host;
  private final Persistence persistence;
  private final ViewTracker views;
  private final LocalReplica local;
  private final NodeTracker nodeTracker;
  private final Reports reports;
  private final Announcer announcer;
  private final GroupObserver observer;
  private final RequestRouter router;
  private final Bootstrap bootstrap;
  private final Runnable changed;
  private CompletableFuture<?> commit = CompletableFuture.completedFuture(null);

  GroupControl(
      Host host,
      Persistence persistence,
      ViewTracker views,
      LocalReplica local,
      NodeTracker nodeTracker,
      Reports reports,
      Announcer announcer,
      GroupObserver observer,
      RequestRouter router,
      Bootstrap bootstrap,
      Runnable changed) {
    this.host = host;
    this.persistence = persistence;
    this.views = views;
    this.local = local;
    this.nodeTracker = nodeTracker;
    this.reports = reports;
    this.announcer = announcer;
    this.observer = observer;
    this.router = router;
    this.bootstrap = bootstrap;
    this.changed = changed;
  }

  /**
   * Continues where this node's previous process stopped.
   *
   * @throws IllegalStateException if the disk holds other data than the expected one
   */
  void restore(StoredState stored, long dataId) {
    local.restarted();
    GroupView view = stored.view();
    if (view == null) {
      return;
    }
    StoredReplica replica = stored.takeReplica();
    DurableStore store = replica == null ? null : persistence.resume(replica.log());
    boolean seated = replica != null && replica.seated();
    boolean sole =
        replica != null ? replica.soleVoter() : view.voterNodes().equals(List.of(host.self()));
    boolean foreign = dataId != 0 && dataId != view.group().dataId();
    if (replica != null && (!seated || sole || foreign)) {
      local.keep(rank(replica.finish(host), replica.log().group(), view.group()));
    }
    Action action =
        GroupRules.decide(observer.facts(), new Event.Restarted(view.group(), sole, seated));
    switch (action) {
      case Simple.REFUSE_TO_START ->
          throw new IllegalStateException(
              "dataId is "
                  + dataId
                  + ", but the data directory holds the data "
                  + view.group().dataId()
                  + ". The directory is unchanged. Correct the option, or give this node another directory");
      case Simple.ERASE -> {
        local.keep(null);
        local.erase(view.group());
      }
      case Simple.CONTINUE_ALONE ->
          continueAlone(view.group(), replica == null ? null : replica.parts());
      default -> {
        enter(view);
        if (action == Simple.RESUME) {
          local.resume(Objects.requireNonNull(replica), Objects.requireNonNull(store));
        }
      }
    }
  }

  private void continueAlone(Group previous, @Nullable List<List<Operation>> parts) {
    DataCopy copy = local.spare();
    if (copy == null) {
      copy =
          new DataCopy(
              DataCopy.Position.NONE,
              new DataStateMachine(previous, lock -> {}),
              new LogClock(host));
    }
    long highest = Math.max(previous.origin(), copy.position().index());
    Group next =
        previous.continuedBy(host.self(), Group.originAt(host, highest + Group.FENCE_MARGIN));
    enter(GroupView.of(next));
    local.continueIn(next, copy, parts == null ? copy.state().parts() : parts);
  }

  /** A recovery prefers later groups, so the copy of a group that has yielded must not count. */
  private static @Nullable DataCopy rank(@Nullable DataCopy copy, Group source, Group followed) {
    boolean earlier =
        source.succession() < followed.succession()
            || (source.succession() == followed.succession()
                && source.origin() <= followed.origin());
    return copy == null || earlier ? copy : copy.asLastResort();
  }

  // Input from other nodes

  /** Handles a view. It has no report if only its group is known. */
  void heard(GroupView view, @Nullable NodeReport report) {
    if (report != null) {
      reports.add(view, report);
      report.closed().forEach(nodeTracker::markClosed);
    }
    GroupView known = views.known();
    if (known == null) {
      if (GroupRules.decide(observer.facts(), new Event.Heard(view.group())) == Simple.ADOPT) {
        enter(view);
      }
    } else if (!known.group().equals(view.group())) {
      if (report == null) {
        observer.heardWithoutReport(view);
      }
    } else if (view.newerThan(known)) {
      advance(view);
    }
    GroupView own = views.known();
    if (report != null
        && report.durable()
        && own != null
        && own.group().equals(view.group())
        && view.index() >= own.index()) {
      views.recordDurable();
    }
    step(false);
    changed.run();
  }

  /**
   * A member of this node's group has addressed a replica that may not exist yet. Returns false if
   * it may be started later, once this node has learned that its current one was removed.
   */
  boolean invited(long replica) {
    GroupView view = Objects.requireNonNull(views.known());
    if (replica <= persistence.latestReplica(view.group())) {
      return true;
    }
    Action action = GroupRules.decide(observer.facts(), new Event.Invited(replica));
    apply(action, view);
    changed.run();
    return action != Simple.NONE || replica == 0;
  }

  /** This node has created a group by agreement. */
  void created(Group group) {
    heard(GroupView.of(group), null);
  }

  /** Takes a later view of this node's group. */
  void advance(GroupView view) {
    views.set(view);
    bootstrap.reset();
    router.elected(view.term(), view.leader());
    router.retry(false);
  }

  private void enter(GroupView view) {
    nodeTracker.follow(view.group());
    router.reset();
    advance(view);
    router.retry(true);
  }

  // Acting on the rules

  /** Brings this node's report up to date, and does all that is due. */
  void step(boolean groupWanted) {
    for (int i = 0; i < MAX_STEPS; i++) {
      boolean meeting = observer.trackMeeting();
      announcer.exceed(observer.tokenFloor());
      announcer.update(meeting);
      Action action = GroupRules.decide(observer.facts(), new Event.Tick(groupWanted));
      GroupView view = views.known();
      if (action == Simple.PROPOSE) {
        bootstrap.run();
      }
      if (action == Simple.REQUEST_COMMIT) {
        requestCommit();
      }
      if (view == null
          || action == Simple.PROPOSE
          || action == Simple.REQUEST_COMMIT
          || action == Simple.NONE) {
        return;
      }
      apply(action, view);
    }
  }

  /**
   * Asks the leader to commit an entry. That entry follows all those in the spare copy, so its
   * commit proves that the group no longer needs the copy.
   */
  private void requestCommit() {
    if (commit.isDone()) {
      DataCopy spare = local.spare();
      commit =
          router
              .submit(RaftCodec.newTerm(), COMMIT_MILLIS)
              .thenRun(() -> local.superseded(spare))
              .thenRun(changed);
    }
  }

  private void apply(Action action, GroupView view) {
    if (action instanceof Action.Follow follow) {
      follow(view, follow.dataSet(), follow.reason());
    } else if (action instanceof Action.Choose choose) {
      announcer.announceVerdict(choose.verdict());
    } else if (action instanceof Action.StartReplica start) {
      local.start(view.group(), start.number());
    } else if (action == Simple.STOP_REPLICA) {
      local.stop();
    } else if (action == Simple.DROP_SPARE) {
      local.keep(null);
    } else if (action == Simple.ERASE) {
      local.erase(view.group());
    }
  }

  private void follow(GroupView previous, DataSet dataSet, Reason reason) {
    Group from = previous.group();
    Group to = dataSet.group();
    local.stop();
    DataSummary held = local.summary();
    boolean contained = dataSet.contains(held.history());
    if (reason == Reason.VERDICT && !contained) {
      reportDiscard(from, held, to);
    }
    announcer.left(Math.max(held.highestToken(), from.fenceBase() + previous.index()));
    // Without a copy in memory, nothing is known about the writes on disk.
    persistence.dispensable(
        local.holdsCopy() && contained && (dataSet.durable() || !held.history().written()));
    boolean continues = from.related(to) && reason != Reason.VERDICT;
    local.keep(continues ? rank(local.spare(), from, to) : null);

    if (!continues) {
      // A copy of the same data stays on disk until a new replica needs the space.
      local.erase(to);
    }
    if (!from.related(to) || to.compareTo(from) < 0) {
      bootstrap.forget();
    }
    observer.joined(to);
    enter(dataSet.view());
    if (dataSet.durable()) {
      views.recordDurable();
    }
    if (to.succession() > from.succession()
        && reason != Reason.VERDICT
        && (from.related(to) || reason != Reason.NOTHING_LOST)) {
      LOG.error(
          "The quorum for maps, locks and counters was lost. A new Raft group continues on {} {}",
          to.first(),
          from.related(to)
              ? "with the data that survived there. The latest writes may be lost"
              : "and starts empty, because no remaining node has a copy of the data");
      host.recovered(to);
    }
    if (host.nodes().contains(dataSet.view().leader())) {
      announcer.sendView(dataSet.view().leader());
    }
  }

  private void reportDiscard(Group from, DataSummary held, Group to) {
    host.discarded(
        from.dataId() + "-" + from.origin(),
        (from.related(to) ? "Discarded a separate branch of the data " : "Discarded the data ")
            + from.dataId()
            + " (map entries and counters: "
            + held.size()
            + ", last write: "
            + Instant.ofEpochMilli(held.lastWriteAt())
            + "). The cluster continues with the data "
            + to.dataId()
            + (persistence.stores() ? ". The replaced files remain in the data directories" : ""));
  }
}
