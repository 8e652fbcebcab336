package io.gossip.integration.cluster;

import io.gossip.bus.ClusterMessage;
import io.gossip.bus.JsonEnvelope;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.VertxNode;
import io.gossip.integration.cluster.raft.Consensus;
import io.gossip.integration.cluster.raft.Group;
import io.gossip.integration.cluster.raft.Host;
import io.gossip.integration.cluster.raft.Parts;
import io.gossip.integration.cluster.raft.Settings;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.node.NodeListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's part in what all agree on, on the peer's event loop and over its messages and
 * state. Until the first map, lock or counter it only remembers what others tell.
 */
final class RaftHost implements Host, NodeListener {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClusterManager.class);
  private static final String KEY = VertxNode.VOTERS_KEY;

  /** Whether the optional dependency is there. */
  static final boolean ENGINE = engine();

  private final ClusterNodes nodes;
  private final Settings settings;
  private final Parts parts = new Parts();
  private final Random random = new Random();
  private final Map<String, Bytes> told = new HashMap<>();
  private @Nullable InnerPeer peer;
  private @Nullable Consensus consensus;
  private @Nullable QuorumReporter reporter;
  private boolean leaving;
  private String self = "";

  RaftHost(ClusterNodes nodes, Settings settings) {
    this.nodes = nodes;
    this.settings = settings;
  }

  private static boolean engine() {
    try {
      Class.forName("io.microraft.RaftNode", false, RaftHost.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /** The peer has joined its group. */
  void joined(InnerPeer joined, String id) {
    peer = joined;
    self = id;
    if (ENGINE) {
      reporter = new QuorumReporter(joined, this);
      reporter.start();
    }
  }

  /** Starts it with the first use; on the peer's event loop. */
  Consensus consensus() {
    Consensus started = consensus;
    if (started == null) {
      started = new Consensus(this, settings);
      consensus = started;
      told.values().forEach(this::learn);
    }
    return started;
  }

  /** Returns {@code null} if no node is known to have used shared data. */
  @Nullable Consensus inUse() {
    return told.isEmpty() || leaving ? consensus : consensus();
  }

  long maxDataBytes() {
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
    try {
      consensus().announced(group);
    } catch (IllegalArgumentException e) {
      LOG.warn("Ignoring an invalid announcement of the Raft voters: {}", e.getMessage());
    }
  }

  // What comes from the peer

  @Override
  public void changed(MemberEvent event) {
    Consensus running = consensus;
    if (running != null) {
      running.nodesChanged();
    }
  }

  @Override
  public void stateChanged(StateEntry entry) {
    if (entry.key().equals(KEY) && peer != null && entry.peer().equals(peer.node().name())) {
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
    if (peer == null
        || !ClusterMessage.is(message.payload())
        || JsonEnvelope.RECOVER.is(message.payload())
        || JsonEnvelope.STATUS.is(message.payload())) {
      return;
    }
    if (leaving && consensus == null) {
      return;
    }
    if (!ENGINE) {
      send(message.from(), Consensus.unable(self));
      return;
    }
    try {
      Bytes whole = parts.received(ClusterMessage.content(message.payload()));
      if (whole != null) {
        consensus().received(whole);
      }
    } catch (IllegalArgumentException e) {
      LOG.debug(
          "Ignoring an invalid Raft control message from {}: {}", message.from(), e.getMessage());
    }
  }

  // What it asks of the peer

  @Override
  public String self() {
    return self;
  }

  @Override
  public List<String> nodes() {
    return nodes.ids();
  }

  @Override
  public int featureLevel(String node) {
    return node.equals(self) ? Consensus.FEATURE_LEVEL : nodes.featureLevel(node);
  }

  @Override
  public boolean ended(String node) {
    return nodes.ended(node);
  }

  @Override
  public long now() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public long time() {
    return System.currentTimeMillis();
  }

  @Override
  public void after(long millis, Runnable task) {
    peer().vertx().timer(Math.max(1, millis), TimeUnit.MILLISECONDS).onSuccess(due -> task.run());
  }

  @Override
  public void send(String node, Bytes message) {
    String member = VertxNode.member(node);
    for (Bytes part : Parts.of(message, random.nextLong())) {
      peer()
          .node()
          .commands()
          .message(ClusterMessage.payload(part), member)
          .onFailure(cause -> sendFailed(node, cause));
    }
  }

  private void sendFailed(String node, Throwable cause) {
    LOG.debug("Cannot send to {}: {}", node, cause.getMessage());
    if (leaving && consensus != null && cause instanceof IllegalStateException) {
      // The peer has already stopped or left, so a handover could only time out.
      consensus.close();
    }
  }

  @Override
  public void announce(Bytes group) {
    peer()
        .write(Map.of(KEY, group))
        .onFailure(
            problem -> LOG.debug("Cannot announce the Raft voters: {}", problem.getMessage()));
  }

  @Override
  public void recovered(Group next) {
    Objects.requireNonNull(reporter).recovered(next);
  }

  @Override
  public Random random() {
    return random;
  }

  private InnerPeer peer() {
    InnerPeer joined = peer;
    if (joined == null) {
      throw new IllegalStateException("This node has not joined its cluster yet");
    }
    return joined;
  }
}
