package io.gossip.node;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.VertxNode;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.Newest;
import io.gossip.member.Printable;
import io.gossip.member.QuorumStatus;
import io.gossip.member.StateEntry;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what clustered nodes report about their Raft quorum, so that members without a cluster
 * manager know it too. Used on the node's context only.
 */
final class QuorumReports implements NodeListener {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);
  private static final int REMEMBERED_RECOVERIES = 100;

  private final long startedAt;
  private final NodeListener listener;
  private final Set<String> present = new HashSet<>();
  private final Set<String> announcers = new HashSet<>();
  private final Map<String, QuorumLoss> losses = new TreeMap<>();
  private final Map<String, Recovery> seen = Newest.added(REMEMBERED_RECOVERIES);
  private String self = "";
  private long recoveries;

  /**
   * Creates an empty set of reports.
   *
   * @param startedAt epoch milliseconds; earlier recoveries are not reported again
   * @param listener receives each recovery once
   */
  QuorumReports(long startedAt, NodeListener listener) {
    this.startedAt = startedAt;
    this.listener = listener;
  }

  @Override
  public void changed(MemberEvent event) {
    String name = event.member().name();
    if (event.member().self()) {
      self = name;
    }
    if (event.type() != MemberEventType.REAP && event.member().state().present()) {
      present.add(name);
    } else {
      present.remove(name);
    }
  }

  @Override
  public void stateChanged(StateEntry entry) {
    try {
      if (entry.gone()) {
        removed(entry);
      } else {
        written(entry);
      }
    } catch (DecodeException | ReplyException e) {
      LOG.warn(
          "Ignoring the invalid key {} of {}",
          Printable.of(entry.key()),
          Printable.of(entry.peer()));
    }
  }

  private void removed(StateEntry entry) {
    switch (entry.key()) {
      case VertxNode.VOTERS_KEY -> announcers.remove(entry.peer());
      case QuorumLoss.KEY -> losses.remove(entry.peer());
      default -> {}
    }
  }

  private void written(StateEntry entry) {
    switch (entry.key()) {
      case VertxNode.VOTERS_KEY -> announcers.add(entry.peer());
      case QuorumLoss.KEY -> losses.put(entry.peer(), QuorumLoss.ofJson(json(entry)));
      case Recovery.KEY -> report(Recovery.ofJson(json(entry)));
      default -> {}
    }
  }

  private static JsonObject json(StateEntry entry) {
    return Buffer.buffer(entry.value().toArray()).toJsonObject();
  }

  private void report(Recovery recovery) {
    if (recovery.at() >= startedAt && seen.putIfAbsent(recovery.id(), recovery) == null) {
      recoveries++;
      LOG.warn("{}", Printable.of(recovery.message()));
      listener.recovered(recovery);
    }
  }

  /** This member's own report, or else that of a reachable member. */
  Optional<QuorumLoss> loss() {
    return Optional.ofNullable(losses.get(self))
        .or(() -> losses.keySet().stream().filter(present::contains).findFirst().map(losses::get));
  }

  QuorumStatus status() {
    if (loss().isPresent()) {
      return QuorumStatus.LOST;
    }
    return announcers.stream().anyMatch(present::contains)
        ? QuorumStatus.AVAILABLE
        : QuorumStatus.UNKNOWN;
  }

  /** Adds nothing in a cluster that does not use Raft. */
  JsonObject addTo(JsonObject stats) {
    QuorumStatus status = status();
    if (status == QuorumStatus.AVAILABLE) {
      stats.getJsonObject("gauges").put("voting.quorum", 1);
    }
    loss().ifPresent(loss -> loss.addTo(stats));
    if (status != QuorumStatus.UNKNOWN || recoveries > 0) {
      stats.getJsonObject("counters").put("recoveries", recoveries);
    }
    return stats;
  }
}
