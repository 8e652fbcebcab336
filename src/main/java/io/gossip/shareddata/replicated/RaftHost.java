package io.gossip.shareddata.replicated;

import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.JsonEnvelope;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.MinorityWait;
import io.gossip.services.Standing;
import io.gossip.shareddata.calls.ObservedCalls;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.gossip.shareddata.nodes.FeatureLevel;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.message.Fragments;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Place;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.store.Storage;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects Raft to the peer's event loop, messages and shared state. Until shared data is first
 * used, it only records what other nodes announce.
 */
public final class RaftHost implements Host, RaftRole {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final String KEY = VertxNode.VOTERS_KEY;

  /** How long a node waits for the previous user of its directory to be declared failed. */
  private static final long TAKEOVER_MILLIS = 15_000;

  private static final long POLL_MILLIS = 100;

  private final RaftPeer peer;
  private final ClusterNodes nodes;
  private final RaftSender sender;
  private final ReplicaIds ids;
  private final Settings settings;
  private final MinorityWait wait;
  private final SharedDataCheck check;
  private final Fragments parts = new Fragments();
  private final PendingDescriptions pending;
  private final MemberPlaces places = new MemberPlaces();
  private final VoterOptions voterOptions = new VoterOptions();
  private final Map<String, Bytes> told = new HashMap<>();
  private final Map<String, MemberState> memberStates = new HashMap<>();
  private @Nullable Consensus consensus;
  private @Nullable QuorumReporter reporter;
  private boolean started;
  private boolean leaving;
  private @Nullable DataDirectory directory;
  private @Nullable String conflict;
  private long conflictSince;
  private boolean refused;

  /** While it is set, Raft neither sends nor receives. See {@link OutdatedNodes}. */
  private @Nullable Problem outdated;

  private String self = "";

  public RaftHost(RaftPeer peer, ClusterNodes nodes, Settings settings, MinorityWait wait) {
    this.wait = wait;
    this.peer = peer;
    this.pending = new PendingDescriptions(peer::now, peer::extended);
    this.nodes = nodes;
    this.sender = new RaftSender(peer, nodes);
    this.ids = new ReplicaIds(nodes::ids, nodes::ended, settings.client());
    this.settings = settings;
    this.check = new SharedDataCheck(this, this::member, settings.limits().maxDataBytes());
  }

  public SharedDataCheck check() {
    return check;
  }

  RaftPeer peer() {
    return peer;
  }

  /** Makes this a durable node. Call it before the peer starts. */
  public void use(DataDirectory opened) {
    directory = opened;
  }

  /** Starts a stored replica, unless another node runs a copy of it. */
  @Override
  public Future<Void> joined(String id) {
    String stored = directory == null ? null : directory.storage().contents().id();
    self = stored == null ? id : stored;
    ids.joined(id, self, directory != null, time());
    return start(now() + TAKEOVER_MILLIS);
  }

  private Future<Void> start(long deadline) {
    String copied = copiedDirectory();
    if (copied != null) {
      return now() >= deadline
          ? Future.failedFuture(new IllegalStateException(copied))
          : Future.future(due -> peer.after(POLL_MILLIS, due::complete))
              .compose(due -> start(deadline));
    }
    started = true;
    peer.onLinkMessage(this::received);
    peer.onLinkLost(this::linkLost);
    reporter = new QuorumReporter(peer, this);
    reporter.start();
    if (directory != null && directory.storage().contents().hasGroup()) {
      consensus();
    }
    return Future.succeededFuture();
  }

  private @Nullable String copiedDirectory() {
    String original = directory == null ? null : ids.original();
    return directory == null || original == null
        ? null
        : DataDirectory.refusal(
            directory.path(),
            "it is a copy of the directory that the running node "
                + VertxNode.member(original)
                + " uses. Keep this copy, and give this node its own dataDirectory");
  }

  /**
   * Adds this node's feature level, replica ID, role and option {@code voters} to its description.
   */
  @Override
  public Bytes describe(Bytes description) {
    return ids.addTo(VoterOptions.addTo(FeatureLevel.addTo(description), settings.voters()));
  }

  @Override
  public Runnable report(ObservedCalls calls, Monitoring monitoring) {
    return new RaftReports(this).start(calls, monitoring);
  }

  /** Why the data directory is not in use; {@code null} if nothing is wrong. */
  public @Nullable String storageProblem() {
    String problem = consensus == null ? null : consensus.status().storageProblem();
    return problem == null || directory == null
        ? conflict
        : DataDirectory.refusal(directory.path(), problem);
  }

  /** Why this node serves no shared data whatever the voters do; {@code null} if it can. */
  public @Nullable String obstacle() {
    return outdated == null ? storageProblem() : PeerProblems.line(outdated);
  }

  List<Problem> problems() {
    return Stream.concat(Stream.ofNullable(outdated), storageProblems().stream()).toList();
  }

  private List<Problem> storageProblems() {
    String text = storageProblem();
    if (text == null) {
      return List.of();
    }
    return List.of(
        text.equals(conflict)
            ? PeerProblems.other(
                "The data directory is not in use",
                text,
                "Restart this node after correcting dataDirectory.")
            : DataProblems.of(DataProblems.DISK_FAILED, false, List.of(peer.name()), text, ""));
  }

  /** Returns {@code null} on a node without a data directory. */
  @Nullable DataDirectory directory() {
    return directory;
  }

  @Override
  public Future<Void> close() {
    leaving = true;
    if (consensus != null) {
      consensus.close();
    }
    DataDirectory open = directory;
    directory = null;
    return open == null ? Future.succeededFuture() : open.closer().get();
  }

  /**
   * Like {@link #consensus}, for a call of the application.
   *
   * @throws IllegalStateException if an outdated node is present
   */
  Consensus serving() {
    if (outdated != null) {
      throw new IllegalStateException(PeerProblems.line(outdated));
    }
    return consensus();
  }

  /** Starts Raft on first use. Call it on the peer's event loop. */
  Consensus consensus() {
    if (conflict != null) {
      throw new IllegalStateException(conflict);
    }
    if (leaving && consensus == null) {
      throw new IllegalStateException("This node has left its cluster");
    }
    Consensus running = consensus;
    if (running == null) {
      Storage storage = directory == null ? null : directory.storage();
      running = new Consensus(this, settings, storage);
      consensus = running;
      if (storage != null) {
        running.restore(storage.contents());
      }
      told.values().forEach(this::learn);
    }
    return running;
  }

  /** Returns {@code null} if no node is known to have used shared data. */
  public @Nullable Consensus inUse() {
    boolean unused = told.isEmpty() && settings.dataId() == 0;
    // Raft that started before the join would make all its calls without the ID of this node.
    return unused || !started || leaving || conflict != null ? consensus : consensus();
  }

  /** See {@code GossipClusterManager#ready}. */
  public boolean ready() {
    if (!started || leaving || obstacle() != null) {
      return false;
    }
    Consensus used = inUse();
    return used == null ? settings.enoughToCreate(this) : used.ready();
  }

  /** Whether this node knows of a group, or uses only the data that {@code dataId} names. */
  public boolean expectsData() {
    Consensus used = inUse();
    return settings.dataId() != 0
        || obstacle() != null
        || (used != null && used.status().group() != null);
  }

  /** Whether so many voters run without shared data that the others are not a majority. */
  public boolean votersLackOption() {
    Consensus used = inUse();
    // Without a leader, the announced voters may be those of a member that crashed long ago.
    GroupView view = used == null || obstacle() != null ? null : used.status().effectiveView();
    if (view == null) {
      return false;
    }
    long without =
        view.voterNodes().stream().map(VertxNode::member).filter(nodes::runsWithoutNode).count();
    return 2 * without >= view.voters().size();
  }

  /** How much longer this node may wait for its seeds. */
  long seekingMillis() {
    long now = now();
    return wait.standing(now) == Standing.SEEKING ? wait.waitMillis(now) : 0;
  }

  int maxValueBytes() {
    return settings.limits().maxValueBytes();
  }

  public long maxDataBytes() {
    return settings.limits().maxDataBytes();
  }

  /** Hands over this node's replica, and accepts no new one afterwards. */
  CompletableFuture<Void> leave(long limitMillis) {
    leaving = true;
    return consensus == null
        ? CompletableFuture.completedFuture(null)
        : consensus.leave(limitMillis);
  }

  private void learn(Bytes group) {
    if (outdated != null) {
      return;
    }
    try {
      Objects.requireNonNull(consensus).announced(group);
    } catch (IllegalArgumentException e) {
      LOG.warn("Ignoring an invalid announcement of the Raft voters: {}", e.getMessage());
    }
  }

  // Input from the peer

  @Override
  public void changed(MemberEvent event) {
    wait.changed(now(), event);
    places.update(event.member());
    if (event.type() == MemberEventType.REAP) {
      memberStates.remove(event.member().name());
    } else {
      memberStates.put(event.member().name(), event.member().state());
    }
    pending.changed(event);
    nodesChanged();
  }

  private void described(StateEntry entry) {
    try {
      Bytes description = entry.gone() ? null : entry.value();
      ids.described(entry.peer(), description);
      voterOptions.described(entry.peer(), description);
    } catch (RuntimeException e) {
      LOG.debug("Ignoring the invalid description of {}: {}", entry.peer(), e.toString());
    }
    nodesChanged();
  }

  /**
   * Isolates the replica while another node claims its directory. The claim may be outdated: a
   * member that returns from a partition still lists the directory's previous user as alive.
   */
  private void checkClaim() {
    String copied = copiedDirectory();
    if (copied != null && conflict == null) {
      LOG.error(copied);
      conflictSince = now();
      peer.after(TAKEOVER_MILLIS, this::nodesChanged);
    } else if (copied == null && conflict != null) {
      LOG.info("No other running node uses this node's dataDirectory. It is in use again");
    }
    conflict = copied;
    refused = conflict != null && now() - conflictSince >= TAKEOVER_MILLIS;
    if (refused && consensus != null) {
      consensus.close();
      consensus = null;
    }
  }

  private void nodesChanged() {
    if (started && !refused) {
      checkClaim();
    }
    checkReleases();
    if (consensus != null) {
      consensus.nodesChanged();
    }
  }

  private void checkReleases() {
    boolean paused = outdated != null;
    outdated = OutdatedNodes.find(nodes, run(self));
    if (paused && outdated == null && consensus != null) {
      told.values().forEach(this::learn);
    }
  }

  @Override
  public void stateChanged(StateEntry entry) {
    pending.stateChanged(entry);
    if (entry.key().equals(VertxNode.KEY)) {
      described(entry);
    }
    if (entry.key().equals(KEY) && started && entry.peer().equals(peer.name())) {
      return;
    }
    if (entry.key().equals(KEY) && !entry.gone()) {
      told.put(entry.peer(), entry.value());
      if (consensus != null) {
        learn(entry.value());
      }
    } else if (entry.key().equals(KEY)) {
      told.remove(entry.peer());
    }
  }

  @Override
  public void delivered(MessageHeard message) {
    if (started && ClusterMessage.is(message.payload()) && !JsonEnvelope.isAny(message.payload())) {
      received(message.from(), ClusterMessage.content(message.payload()));
    }
  }

  private void received(String member, Bytes part) {
    if ((leaving && consensus == null) || conflict != null || outdated != null) {
      return;
    }
    try {
      Bytes whole = parts.received(part);
      if (whole != null) {
        consensus().received(whole);
      }
    } catch (IllegalArgumentException e) {
      LOG.debug("Ignoring an invalid Raft control message from {}: {}", member, e.getMessage());
    }
  }

  private void linkLost(String member) {
    for (String node : nodes()) {
      if (consensus != null && member(node).equals(member)) {
        consensus.connectionLost(node);
      }
    }
  }

  // Requests to the peer

  @Override
  public String self() {
    return self;
  }

  @Override
  public List<String> nodes() {
    return ids.ids();
  }

  @Override
  public boolean ended(String node) {
    return ids.ended(node);
  }

  @Override
  public String run(String node) {
    return ids.node(node);
  }

  @Override
  public boolean durable(String node) {
    return ids.durable(node);
  }

  @Override
  public boolean client(String node) {
    return ids.client(node);
  }

  @Override
  public OptionalInt voters(String node) {
    return voterOptions.of(member(node));
  }

  @Override
  public Place place(String node) {
    return places.of(member(node));
  }

  @Override
  public Optional<MemberState> memberState(String node) {
    return Optional.ofNullable(memberStates.get(member(node)));
  }

  @Override
  public boolean timedOut(String run) {
    return nodes.timedOut(run);
  }

  @Override
  public boolean leftInOrder(String node) {
    return nodes.leftInOrder(ids.node(node));
  }

  @Override
  public Optional<String> minority() {
    return wait.waitMillis(now()) > 0 ? Optional.of(wait.describe()) : Optional.empty();
  }

  @Override
  public boolean awaitsDescription() {
    return pending.any();
  }

  /** The name of the member behind a Raft ID. */
  public String member(String node) {
    return ids.member(node);
  }

  @Override
  public long now() {
    return peer.now();
  }

  @Override
  public long time() {
    return peer.time();
  }

  @Override
  public void after(long millis, Runnable task) {
    peer.after(millis, task);
  }

  @Override
  public void soon(Runnable task) {
    peer.soon(task);
  }

  @Override
  public <T> CompletableFuture<T> compute(Supplier<T> work) {
    return peer.compute(work).toCompletionStage().toCompletableFuture();
  }

  @Override
  public void send(String node, ByteWriter message) {
    if (conflict == null && outdated == null) {
      sender.send(member(node), message, this::sendFailed);
    }
  }

  @Override
  public boolean connected(String node) {
    return !peer.linkFailing(member(node));
  }

  private void sendFailed(Throwable cause) {
    if (leaving && consensus != null && cause instanceof IllegalStateException) {
      // The peer has already stopped or left, so a handover could only time out.
      consensus.close();
    }
  }

  @Override
  public void announce(Bytes group) {
    peer.setEverywhere(KEY, group)
        .onFailure(
            problem -> LOG.debug("Cannot announce the Raft voters: {}", problem.getMessage()));
  }

  @Override
  public void recovered(Group next) {
    Objects.requireNonNull(reporter).recovered(next);
  }

  @Override
  public void discarded(String id, String message) {
    Objects.requireNonNull(reporter).discarded(id, message);
  }

  @Override
  public Random random() {
    return peer.random();
  }
}
