package io.gossip.integration.cluster.raft;

import io.gossip.integration.cluster.raft.data.DataCopy;
import io.gossip.integration.cluster.raft.leader.Membership;
import io.gossip.integration.cluster.raft.leader.Quorum;
import io.gossip.integration.cluster.raft.leader.Roster;
import io.gossip.integration.cluster.raft.message.BootstrapPaxos;
import io.gossip.integration.cluster.raft.message.ControlMessage;
import io.gossip.integration.cluster.raft.message.Outbox;
import io.gossip.integration.cluster.raft.model.Group;
import io.gossip.integration.cluster.raft.model.GroupView;
import io.gossip.integration.cluster.raft.model.Host;
import io.gossip.integration.cluster.raft.model.Settings;
import io.gossip.integration.cluster.raft.store.Persistence;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the first Raft group, or the successor of one that has lost its quorum. A successor
 * starts with a single voter: the node with the most advanced copy of the data.
 */
public final class Bootstrap {
  /** For this long only the node with the lowest id proposes; then any waiting node may. */
  private static final long PATIENCE_MILLIS = 1_000;

  /** Long enough for several elections to fail. */
  private static final long BLOCKED_MILLIS = 5_000;

  private record Recovery(Group lost, long deadline, CompletableFuture<Group> result) {}

  private final Host host;
  private final Settings settings;
  private final Consensus consensus;
  private final Outbox outbox;
  private final Roster roster;
  private final Quorum quorum;
  private final Persistence persistence;
  private final BootstrapPaxos paxos;
  private final Map<String, DataCopy.Position> copies = new HashMap<>();
  private @Nullable Recovery recovery;
  private long waitingSince = Long.MAX_VALUE;
  private long blockedSince = Long.MAX_VALUE;
  private long wantedUntil = Long.MIN_VALUE;

  Bootstrap(
      Host host,
      Settings settings,
      Consensus consensus,
      Outbox outbox,
      Roster roster,
      Quorum quorum,
      Persistence persistence) {
    this.persistence = persistence;
    this.host = host;
    this.settings = settings;
    this.consensus = consensus;
    this.outbox = outbox;
    this.roster = roster;
    this.quorum = quorum;
    this.paxos = new BootstrapPaxos(host.self(), settings.expectNodes());
  }

  void restore(BootstrapPaxos.Vote vote) {
    paxos.restore(vote);
  }

  /** Whether another node or an operator has recently asked for a group. */
  boolean wanted() {
    return recovery != null || host.now() < wantedUntil;
  }

  /** See {@link Consensus#recover}. Concurrent requests share one attempt. */
  CompletableFuture<Group> recover(long timeoutMillis) {
    GroupView view = consensus.effectiveView();
    if (view == null || quorum.present(view)) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "Nothing to recover: "
                  + (view == null
                      ? "this node knows of no shared data"
                      : "the voters have a quorum")));
    }
    if (recovery == null) {
      recovery =
          new Recovery(
              view.group(),
              host.now() + Math.min(timeoutMillis, Integer.MAX_VALUE),
              new CompletableFuture<>());
      quorum.assumeLostUntil(recovery.deadline);
    }
    return recovery.result;
  }

  /** Ends a requested recovery that has succeeded, become unnecessary or timed out. */
  void checkRecovery(GroupView view) {
    Recovery open = recovery;
    if (open == null) {
      return;
    }
    if (view.group().succession() > open.lost.succession()) {
      withdraw();
      open.result.complete(view.group());
    } else if (quorum.present(view)) {
      failRecovery(new IllegalStateException("Nothing to recover: the quorum has returned"));
    } else if (host.now() >= open.deadline) {
      List<String> silent =
          roster.able().stream().filter(node -> !copies.containsKey(node)).toList();
      boolean unheard = paxos.enough(roster.able()) && !silent.isEmpty();
      failRecovery(
          new TimeoutException(
              "Recovery timed out: "
                  + (unheard
                      ? silent + " did not respond, still see a quorum or run an older version"
                      : describe())));
    }
  }

  void failRecovery(Exception cause) {
    Recovery open = recovery;
    if (open != null) {
      withdraw();
      open.result.completeExceptionally(cause);
    }
  }

  private void withdraw() {
    recovery = null;
    quorum.assumeLostUntil(Long.MIN_VALUE);
    reset();
  }

  void onWanted(String from) {
    GroupView view = consensus.effectiveView();
    if (view != null && !quorum.lost(view)) {
      consensus.sendView(from);
    } else {
      wantedUntil = host.now() + PATIENCE_MILLIS;
      run();
    }
  }

  void onPropose(String from, ControlMessage.Propose proposal) {
    GroupView view = consensus.effectiveView();
    if (view == null || mayReplace(view, proposal)) {
      DataCopy copy = consensus.copy();
      BootstrapPaxos.Vote vote = paxos.asked(proposal.ballot(), proposal.group());
      persistence.saveVote(vote);
      outbox.send(
          from,
          new ControlMessage.Promise(
              vote, copy == null ? DataCopy.Position.NONE : copy.position()));
    } else {
      consensus.sendView(from);
    }
  }

  /** A node that joined after the voters had failed relies on the proposer's knowledge of them. */
  private boolean mayReplace(GroupView view, ControlMessage.Propose proposal) {
    if (proposal.ballot().succession() <= view.group().succession()) {
      return false;
    }
    GroupView lost = proposal.lost();
    if (quorum.present(view)) {
      return lost != null && blockedBy(lost, view);
    }
    if (lost == null) {
      // An older proposer would start empty.
      return quorum.lost(view) && consensus.copy() == null;
    }
    return quorum.lost(view) || (lost.group().equals(view.group()) && lost.index() >= view.index());
  }

  /**
   * Whether a membership change that this node has missed prevents an election. The proposer then
   * has the longest log but no quorum, and the nodes that see a quorum cannot get its vote.
   */
  private boolean blockedBy(GroupView newer, GroupView own) {
    if (!newer.group().equals(own.group())
        || newer.index() <= own.index()
        || quorum.present(newer)
        || !consensus.leader().isEmpty()) {
      blockedSince = Long.MAX_VALUE;
      return false;
    }
    blockedSince = Math.min(blockedSince, host.now());
    return host.now() - blockedSince >= BLOCKED_MILLIS;
  }

  void onPromise(String from, ControlMessage.Promise promise) {
    DataCopy.Position copy = promise.copy();
    if (copy != null) {
      copies.put(from, copy);
    }
    paxos.answered(from, promise.vote());
    proceed();
  }

  /** Starts or continues a round, or asks the node whose turn it is. */
  void run() {
    long now = host.now();
    List<String> nodes = roster.able();
    if (!paxos.enough(nodes)) {
      return;
    }
    waitingSince = Math.min(waitingSince, now);
    if (paxos.asks(now)) {
      propose(nodes.stream().filter(node -> !paxos.agrees(node)).toList());
      proceed();
    } else if (recovery != null
        || nodes.get(0).equals(host.self())
        || now - waitingSince > PATIENCE_MILLIS) {
      GroupView view = consensus.group();
      paxos.begin(view == null ? 1 : view.group().succession() + 1, now);
      propose(nodes);
    } else {
      outbox.send(nodes.get(0), new ControlMessage.GroupWanted());
    }
  }

  private void propose(List<String> nodes) {
    var message =
        new ControlMessage.Propose(paxos.ballot(), paxos.proposal(), consensus.effectiveView());
    nodes.forEach(node -> outbox.send(node, message));
  }

  /** Moves to the next phase if enough nodes have responded. */
  void proceed() {
    List<String> nodes = roster.able();
    List<String> agreed = paxos.agreed(nodes, host.now());
    GroupView view = consensus.effectiveView();
    if (agreed == null || (view != null && quorum.present(view))) {
      return;
    }
    Group group = paxos.proposal();
    if (group != null) {
      consensus.learn(GroupView.of(group));
      nodes.forEach(consensus::sendView);
    } else {
      paxos.propose(newGroup(agreed));
      propose(nodes);
    }
  }

  private DataCopy.Position position(String node) {
    return copies.getOrDefault(node, DataCopy.Position.NONE);
  }

  private Group newGroup(List<String> agreed) {
    String best =
        Collections.max(agreed, Comparator.comparing(this::position, DataCopy.Position.ORDER));
    GroupView view = consensus.group();
    long base = view == null ? 0 : view.group().fenceBase();
    List<String> current = agreed.stream().filter(node -> host.featureLevel(node) > 0).toList();
    // A base would bar older nodes from voting, so it is introduced only in their absence.
    boolean useBase = base > 0 || current.size() == agreed.size();
    List<String> eligible = roster.preferDurable(useBase ? current : agreed);
    List<String> voters = List.of(best);
    boolean empty = position(best).equals(DataCopy.Position.NONE);
    if (empty) {
      voters =
          eligible.stream()
              .sorted(Comparator.comparing(node -> !node.equals(host.self())))
              .limit(Membership.odd(Math.min(settings.voters(), eligible.size())))
              .toList();
    }
    long highest = Math.max(position(best).index(), view == null ? 0 : base + view.index());
    long origin = useBase ? Group.originAt(host, highest + Group.FENCE_MARGIN) : host.time();
    long lineage = empty || view == null ? origin : view.group().lineage();
    return new Group(
        paxos.ballot().succession(), agreed.size(), origin, host.self(), voters, lineage);
  }

  /** Ends the current round, because a newer view has arrived. */
  void reset() {
    waitingSince = Long.MAX_VALUE;
    blockedSince = Long.MAX_VALUE;
    paxos.done();
    copies.clear();
  }

  /** Explains why no group exists yet. */
  String describe() {
    List<String> nodes = host.nodes();
    return paxos.enough(nodes)
        ? "the nodes have not agreed on the first voters yet: " + nodes
        : "only "
            + nodes.size()
            + " of "
            + settings.expectNodes()
            + " nodes are present (expectNodes)";
  }
}
