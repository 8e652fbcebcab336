package io.gossip.node.stats;

import io.gossip.core.message.Announcement;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.ViewAgreement;
import io.gossip.core.protocol.Transport;
import io.gossip.member.MemberCounts;
import io.gossip.monitoring.Monitoring;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.List;

/** The section of {@code gossip.stats} that comes from the protocol core. */
public final class PeerStats {
  private PeerStats() {}

  /**
   * Returns the fields that describe the peer's state, and empty ones for the measurements.
   *
   * @param unavailable a reason not to be ready that precedes all others, or empty
   */
  public static JsonObject of(Peer peer, long now, String unavailable, Monitoring member) {
    String seeking = member.waiting(peer.startedAlone());
    String notReady = unavailable.isEmpty() ? peer.notReady() : unavailable;
    notReady = notReady.isEmpty() ? seeking : notReady;
    notReady = notReady.isEmpty() ? member.notReady() : notReady;
    JsonObject stats = notReady.isEmpty() ? new JsonObject() : JsonObject.of("notReady", notReady);
    List<String> unseen = peer.unseen();
    if (!unseen.isEmpty()) {
      stats.put("unseen", new JsonArray(unseen));
    }
    List<String> replaced = peer.replaced();
    if (!replaced.isEmpty()) {
      stats.put("replaced", new JsonArray(replaced));
    }
    return stats
        .put("gauges", new JsonObject())
        .put("agreement", agreement(peer, now))
        .put("counters", new JsonObject())
        .put("histograms", new JsonObject());
  }

  /** Adds the peer's gauges to a result of {@link #of}. */
  public static JsonObject addGauges(JsonObject stats, Peer peer) {
    MemberCounts counts = peer.counts();
    JsonObject gauges =
        stats
            .getJsonObject("gauges")
            .put("health.score", peer.healthScore())
            .put("queue", peer.queued())
            .put("members.alive", counts.alive())
            .put("members.suspect", counts.suspect())
            .put("members.leaving", counts.leaving())
            .put("members.left", counts.left())
            .put("members.failed", counts.failed())
            .put("replaced.members", peer.replaced().size())
            .put("blocked.udp", peer.blocked(Transport.UDP).size())
            .put("blocked.tcp", peer.blocked(Transport.TCP).size())
            .put("seq", peer.seq())
            .put("watches", peer.watches().count())
            .put("state.owners", peer.state().totals().owners())
            .put("state.keys", peer.state().totals().keys())
            .put("state.bytes", peer.state().totals().bytes())
            .put("ready", stats.containsKey("notReady") ? 0 : 1);
    peer.sizes().forEach((table, size) -> gauges.put("sizes." + table.replace(' ', '-'), size));
    return stats;
  }

  /** As {@code schema/agreement.json} describes it. */
  public static JsonObject agreement(Peer peer, long now) {
    Announcement.Digest own = peer.digest();
    ViewAgreement agreement = peer.agreement(now);
    JsonObject json =
        new JsonObject()
            .put("agreed", agreement.agreed())
            .put("differing", new JsonArray(agreement.differing()))
            .put("unheard", new JsonArray(agreement.unheard()));
    if (!agreement.agreed()) {
      json.put("why", agreement.why());
    }
    return json.put("view", HexFormat.of().toHexDigits(own.view()))
        .put("layer", HexFormat.of().toHexDigits(own.layer()));
  }
}
