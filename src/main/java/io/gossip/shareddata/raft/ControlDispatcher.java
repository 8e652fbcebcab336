package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.client.LockClient;
import io.gossip.shareddata.raft.client.RequestRouter;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.LeaderTasks;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.store.Persistence;
import org.jspecify.annotations.Nullable;

/** Passes each {@link ControlMessage} to the part of the node that handles it. */
final class ControlDispatcher implements ControlMessage.Receiver {
  private final Host host;
  private final Outbox outbox;
  private final ViewTracker views;
  private final LocalReplica local;
  private final RestartCheck check;
  private final NodeTracker nodeTracker;
  private final Announcer announcer;
  private final GroupControl control;
  private final Bootstrap bootstrap;
  private final CopyTransfer transfer;
  private final LeaderTasks leaderTasks;
  private final RequestRouter router;
  private final LockClient locks;
  private final Persistence persistence;
  private final Runnable changed;
  private boolean standbyReady;

  ControlDispatcher(
      Host host,
      Outbox outbox,
      ViewTracker views,
      LocalReplica local,
      RestartCheck check,
      NodeTracker nodeTracker,
      Announcer announcer,
      GroupControl control,
      Bootstrap bootstrap,
      CopyTransfer transfer,
      LeaderTasks leaderTasks,
      RequestRouter router,
      LockClient locks,
      Persistence persistence,
      Runnable changed) {
    this.persistence = persistence;
    this.host = host;
    this.outbox = outbox;
    this.views = views;
    this.local = local;
    this.check = check;
    this.nodeTracker = nodeTracker;
    this.announcer = announcer;
    this.control = control;
    this.bootstrap = bootstrap;
    this.transfer = transfer;
    this.leaderTasks = leaderTasks;
    this.router = router;
    this.locks = locks;
    this.changed = changed;
  }

  /** Whether the leader has confirmed that this node or a newer one holds a copy. */
  boolean standbyReady() {
    return standbyReady;
  }

  private @Nullable Replica leader() {
    return local.leads() ? local.replica() : null;
  }

  @Override
  public void onRaft(String from, ControlMessage.Raft message) {
    Group group = message.group();
    if (views.known() == null) {
      control.heard(GroupView.of(group), null);
    }
    boolean follows = views.follows(group);
    if (!local.canHost() || views.known() == null) {
      outbox.send(from, new ControlMessage.Unable());
    }
    if (!local.canHost() || !follows) {
      announcer.sendView(from);
      return;
    }
    if (!control.invited(message.replica())) {
      return;
    }
    check.observe(group, message.message());
    Replica replica = local.replica();
    if (replica == null || replica.self().number() != message.replica() || replica.over()) {
      outbox.send(from, new ControlMessage.ReplicaGone(message.replica()));
    } else if (check.allows(from)) {
      DataCopy spare = local.spare();
      replica.received(message.message(), spare == null ? replica.state() : spare.state());
    }
  }

  @Override
  public void onRequest(String from, ControlMessage.Request message) {
    Replica replica = local.replica();
    if (replica != null && !message.isFor(replica.group())) {
      outbox.send(from, new ControlMessage.Redirect(""));
    } else if (replica == null || !replica.leads()) {
      Endpoint leader = replica == null ? null : replica.leader();
      outbox.send(from, new ControlMessage.Redirect(leader == null ? "" : leader.node()));
    } else if (!persistence.stalled()) {
      leaderTasks.serve(replica, from, message);
    }
  }

  @Override
  public void onResponse(String from, ControlMessage.Response message) {
    router.answered(message);
  }

  @Override
  public void onRedirect(String from, ControlMessage.Redirect message) {
    router.redirected(from, message.hint());
  }

  @Override
  public void onGranted(String from, ControlMessage.Granted message) {
    locks.granted(message.number(), message.fence());
  }

  @Override
  public void onGroupWanted(String from, ControlMessage.GroupWanted message) {
    bootstrap.onWanted(from);
    changed.run();
  }

  @Override
  public void onPropose(String from, ControlMessage.Propose message) {
    if (persistence.stalled()) {
      outbox.send(from, new ControlMessage.Unable(true));
    } else if (local.canHost()) {
      bootstrap.onPropose(from, message);
    } else {
      outbox.send(from, new ControlMessage.Unable());
      announcer.sendView(from);
    }
  }

  @Override
  public void onPromise(String from, ControlMessage.Promise message) {
    bootstrap.onPromise(from, message);
  }

  @Override
  public void onView(String from, ControlMessage.View message) {
    control.heard(message.view(), message.report());
  }

  @Override
  public void onLeaving(String from, ControlMessage.Leaving message) {
    nodeTracker.markLeaving(from, message.canWait());
    if (local.leads()) {
      // MicroRaft does not tell a follower that it has been removed.
      announcer.sendView(from);
      changed.run();
    }
  }

  @Override
  public void onAbandoned(String from) {
    nodeTracker.markAbandoned(from);
  }

  @Override
  public void onReplicaGone(String from, ControlMessage.ReplicaGone message) {
    leaderTasks.replicaGone(new Endpoint(from, message.replica()));
  }

  @Override
  public void onUnable(String from, ControlMessage.Unable message) {
    if (message.stalled()) {
      nodeTracker.markStalled(from);
    } else {
      nodeTracker.markUnable(from);
    }
    bootstrap.proceed();
  }

  @Override
  public void onReceipt(String from, ControlMessage.Receipt message) {
    outbox.acknowledged(from, message.hash());
  }

  @Override
  public void onStandbyWanted(String from) {
    Replica leader = leader();
    if (leader != null) {
      leaderTasks.standbyWanted(leader, from);
    }
  }

  @Override
  public void onStandbyReady(String from) {
    standbyReady = true;
  }

  @Override
  public void onLockCheck(String from, ControlMessage.LockCheck message) {
    locks.releaseIfUnused(message.lock());
  }

  @Override
  public void onCopyPart(String from, ControlMessage.CopyPart message) {
    transfer.onPart(from, message);
    changed.run();
  }

  @Override
  public void onCopyProgress(String from, ControlMessage.CopyProgress message) {
    transfer.onProgress(from, message);
  }

  @Override
  public void onRestarted(String from, ControlMessage.Restarted message) {
    check.onRestarted(from, message);
  }

  @Override
  public void onAcknowledged(String from, ControlMessage.Acknowledged message) {
    Replica replica = local.replica();
    if (replica != null) {
      check.onAcknowledged(from, message, replica);
      changed.run();
    }
  }

  @Override
  public void onTimeWanted(String from, ControlMessage.TimeWanted message) {
    outbox.send(from, new ControlMessage.Time(message.survey(), host.time()));
  }

  @Override
  public void onTime(String from, ControlMessage.Time message) {
    Replica leader = leader();
    if (leader != null) {
      leaderTasks.onTime(leader, from, message);
    }
  }

  @Override
  public void onRemoveVoter(String from, ControlMessage.RemoveVoter message) {
    if (local.leads()) {
      leaderTasks.removeVoter(message.voter());
      changed.run();
    }
  }
}
