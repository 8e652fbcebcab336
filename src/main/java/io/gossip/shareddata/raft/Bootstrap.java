package io.gossip.shareddata.raft;

import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.leader.Membership;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Placement;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.message.BootstrapPaxos;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.rules.Action.Simple;
import io.gossip.shareddata.raft.rules.Event;
import io.gossip.shareddata.raft.rules.GroupRules;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the agreement on the first Raft group, or on the successor of one that has lost its quorum.
 * A successor starts with a single voter: the node with the most advanced copy of the data.
 */
final class Bootstrap {
  /** For this long only the node with the lowest id proposes; then any waiting node may. */
  private static final long PATIENCE_MILLIS = 1_000;

  /** A round that takes longer, apart from its flushes, has lost messages or has been preempted. */
  private static final long ROUND_MILLIS = 300;

  /** Both phases wait for flushes of the proposer and of the other nodes. */
  private static final int FLUSHES_PER_ROUND = 6;

  /**
   * The pause between repetitions of a recovery's proposal. A node may refuse it for good, and each
   * refusal causes a tick.
   */
  private static final long REPEAT_MILLIS = 50;

  private static final int MAX_DOUBLINGS = 4;

  /** How long the first group waits for members that may turn out to be nodes. */
  private static final long DESCRIPTION_MILLIS = 2_000;

  private final Host host;
  private final Settings settings;
  private final Persistence persistence;
  private final Outbox outbox;
  private final ViewTracker views;
  private final LocalReplica local;
  private final NodeTracker nodeTracker;
  private final Quorum quorum;
  private final Announcer announcer;
  private final GroupObserver observer;
  private final Consumer<Group> created;
  private final BootstrapPaxos paxos;
  private final Map<String, DataCopy.Position> copies = new HashMap<>();
  private boolean commanded;
  private int rounds;
  private long repeatAt = Long.MIN_VALUE;
  private long waitingSince = Long.MAX_VALUE;
  private long wantedUntil = Long.MIN_VALUE;
  private long awaitingSince = Long.MAX_VALUE;

  Bootstrap(
      Host host,
      Settings settings,
      Persistence persistence,
      Outbox outbox,
      ViewTracker views,
      LocalReplica local,
      NodeTracker nodeTracker,
      Quorum quorum,
      Announcer announcer,
      GroupObserver observer,
      Consumer<Group> created) {
    this.host = host;
    this.settings = settings;
    this.persistence = persistence;
    this.outbox = outbox;
    this.views = views;
    this.local = local;
    this.nodeTracker = nodeTracker;
    this.quorum = quorum;
    this.announcer = announcer;
    this.observer = observer;
    this.created = created;
    this.paxos = new BootstrapPaxos(host.self(), settings.expectNodes());
  }

  void restore(BootstrapPaxos.Vote vote) {
    paxos.restore(vote);
  }

  /**
   * Discards the last vote after a change of group, because it concerned another group's successor.
   */
  void forget() {
    persistence.saveVote(paxos.forget());
  }

  /** Starts to propose for an operator, who may have waived {@code expectNodes}. */
  void command(boolean waiveExpectNodes) {
    commanded = true;
    paxos.expect(waiveExpectNodes ? 1 : settings.expectNodes());
  }

  void endCommand() {
    commanded = false;
    paxos.expect(settings.expectNodes());
    reset();
  }

  /** Whether another node or an operator has recently asked for a group. */
  boolean wanted() {
    return commanded || host.now() < wantedUntil;
  }

  void onWanted(String from) {
    if (views.known() != null && !GroupRules.recoverable(observer.facts())) {
      announcer.sendView(from);
    } else {
      wantedUntil = host.now() + PATIENCE_MILLIS;
    }
  }

  void onPropose(String from, ControlMessage.Propose proposal) {
    GroupView lost = proposal.lost();
    var event =
        new Event.Proposed(proposal, proposal.commanded(), lost != null && quorum.present(lost));
    if (GroupRules.decide(observer.facts(), event) == Simple.PROMISE) {
      DataCopy copy = local.copy();
      BootstrapPaxos.Vote vote = paxos.asked(proposal.ballot(), proposal.group());
      persistence.saveVote(vote);
      views.promise(proposal.ballot().succession());
      outbox.send(
          from,
          new ControlMessage.Promise(
              vote, copy == null ? DataCopy.Position.NONE : copy.position()));
    } else if (views.known() == null && lost != null) {
      // This node waits for other data, and must not hold up the recovery.
      outbox.send(from, new ControlMessage.Unable());
    } else {
      announcer.sendView(from);
    }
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
    List<String> nodes = nodeTracker.able();
    if (!paxos.enough(nodes) || minority().isPresent() || awaitsNodes()) {
      return;
    }
    waitingSince = Math.min(waitingSince, now);
    boolean impatient = now - waitingSince > PATIENCE_MILLIS + diskMillis();
    if (paxos.asks(now)) {
      if (views.known() == null || now >= repeatAt) {
        propose(nodes.stream().filter(node -> !paxos.agrees(node)).toList());
      }
      proceed();
    } else if (commanded
        || nodes.get(0).equals(host.self())
        || (impatient && (!settings.client() || views.known() != null))) {
      GroupView view = views.known();
      paxos.begin(view == null ? 1 : view.group().succession() + 1, now + nextRoundMillis());
      propose(nodes);
    } else {
      (impatient ? nodes : nodes.subList(0, 1))
          .forEach(node -> outbox.send(node, new ControlMessage.GroupWanted()));
    }
  }

  /** A first group beside one that this node cannot see would repeat its counters and locks. */
  private Optional<String> minority() {
    return views.known() != null || commanded ? Optional.empty() : host.minority();
  }

  /**
   * Nodes that start together know each other as members before they list each other as nodes. Each
   * would create a group of its own, and durable groups need an operator to merge.
   */
  private boolean awaitsNodes() {
    if (views.known() != null || !host.awaitsDescription()) {
      return false;
    }
    awaitingSince = Math.min(awaitingSince, host.now());
    return host.now() - awaitingSince < DESCRIPTION_MILLIS;
  }

  private long diskMillis() {
    return FLUSHES_PER_ROUND * persistence.recentFlushMillis();
  }

  /** Rounds grow by a random amount, so that slow nodes do not keep preempting each other. */
  private long nextRoundMillis() {
    long base = ROUND_MILLIS + diskMillis();
    int doublings = Math.min(MAX_DOUBLINGS, rounds++);
    return doublings == 0 ? base : base + host.random().nextLong(ROUND_MILLIS << doublings);
  }

  private void propose(List<String> nodes) {
    repeatAt = host.now() + REPEAT_MILLIS;
    var message =
        new ControlMessage.Propose(
            paxos.ballot(), paxos.proposal(), local.effectiveView(), commanded);
    nodes.forEach(node -> outbox.send(node, message));
  }

  /** Moves to the next phase if enough nodes have responded. */
  void proceed() {
    List<String> nodes = nodeTracker.able();
    List<String> agreed = paxos.agreed(nodes, host.now());
    if (agreed == null
        || GroupRules.decide(observer.facts(), new Event.Tick(true)) != Simple.PROPOSE) {
      return;
    }
    Group group = paxos.proposal();
    if (group != null) {
      views.promise(group.succession());
      created.accept(group);
      nodes.forEach(announcer::sendView);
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
    GroupView view = views.known();
    long base = view == null ? 0 : view.group().fenceBase();
    List<String> eligible = nodeTracker.preferDurable(agreed);
    List<String> voters = List.of(best);
    boolean empty = position(best).equals(DataCopy.Position.NONE);
    if (empty) {
      List<String> selfFirst =
          eligible.stream()
              .sorted(Comparator.comparing(node -> !node.equals(host.self())))
              .toList();
      int seats = Membership.odd(Math.min(settings.voters(), eligible.size()));
      voters = new Placement(host::place).choose(selfFirst, seats);
    }
    long highest = Math.max(position(best).index(), view == null ? 0 : base + view.index());
    long origin = Group.originAt(host, highest + Group.FENCE_MARGIN);
    long dataId = empty || view == null ? origin : view.group().dataId();
    return new Group(
        paxos.ballot().succession(), agreed.size(), origin, host.self(), voters, dataId);
  }

  /** Ends the current round, because a newer view has arrived. */
  void reset() {
    waitingSince = Long.MAX_VALUE;
    rounds = 0;
    paxos.done();
    copies.clear();
  }

  /** Explains why no group has been created. */
  String describe() {
    Optional<String> minority = minority();
    if (minority.isPresent()) {
      return "this node creates no Raft group yet, because " + minority.get();
    }
    List<String> nodes = nodeTracker.able();
    if (settings.dataId() != 0
        && copies.values().stream().allMatch(DataCopy.Position.NONE::equals)
        && copies.keySet().containsAll(nodes)) {
      return "no reachable node holds the data " + settings.dataId() + " (dataId)";
    }
    if (!paxos.enough(nodes)) {
      return "only "
          + nodes.size()
          + " of "
          + settings.expectNodes()
          + " nodes are present (expectNodes)";
    }
    List<String> silent = nodes.stream().filter(node -> !copies.containsKey(node)).toList();
    return views.known() == null || silent.isEmpty()
        ? "the nodes have not agreed on the first voters yet: " + nodes
        : silent + " did not respond or still see a quorum";
  }
}
