package io.gossip.shareddata;

import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.MemberAddress;
import io.gossip.monitoring.Monitoring;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * The rules that a {@link DataNode} follows without the cluster manager: how it describes itself,
 * when its member is ready, and how long its handover may take. The simulation runs it too.
 */
public final class DataOnlyNode {
  /** Enough to move the leadership and a copy that a newer member already holds. */
  private static final long MIN_HANDOVER_MILLIS = 2_000;

  private static final String STARTING = "this member has not finished joining the shared data";
  private static final String NO_COPY =
      "the Raft group lacks a leader or a voter, or this member has no copy of the shared data yet";

  private final DataNode data;
  private final Monitoring monitoring;
  private final GossipClusterOptions options;
  private volatile @Nullable Long stoppingSince;
  private boolean announced;
  private boolean ready;

  public DataOnlyNode(DataNode data, Monitoring monitoring, GossipClusterOptions options) {
    this.data = data;
    this.monitoring = monitoring;
    this.options = options;
  }

  /** See {@link DataNode#announce}. */
  public Future<Void> announce(String run, MemberAddress peer) {
    return data.announce(VertxNode.withoutEventBus(run, peer)).onSuccess(done -> announced = true);
  }

  /**
   * Returns why the member is not ready, or "", on the peer's event loop. Readiness lasts once it
   * is reached, or a lost quorum would take every member out of service.
   */
  public String notReady() {
    if (!announced) {
      return STARTING;
    }
    ready = ready || !data.backend().awaitsData();
    return ready ? "" : NO_COPY;
  }

  /** Notes that the application begins to stop. May be called on any thread. */
  public void stopBegins() {
    stoppingSince = monitoring.now();
  }

  /**
   * Hands over in what the application's own stop has left of {@code handoverMillis}, so that the
   * member leaves before its process is killed.
   */
  public Future<Void> handOver() {
    Long since = stoppingSince;
    long limit = options.getHandoverMillis();
    long remaining = since == null ? limit : limit - (monitoring.now() - since);
    return data.handOver(
        Future.succeededFuture(), Math.max(remaining, Math.min(limit, MIN_HANDOVER_MILLIS)));
  }
}
