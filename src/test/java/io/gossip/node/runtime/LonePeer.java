package io.gossip.node.runtime;

import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PeerCodecs;
import io.gossip.core.peer.PeerConfig;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.state.StateConfig;
import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.MemberAddress;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.UserState;
import io.gossip.node.stats.MemberReport;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A peer named {@code a} without sockets, whose effects are discarded. */
final class LonePeer {
  final NodeParts parts;
  final Peer peer;
  final PeerEffects effects =
      (PeerEffects)
          Proxy.newProxyInstance(
              PeerEffects.class.getClassLoader(),
              new Class<?>[] {PeerEffects.class},
              (self, method, arguments) -> null);

  LonePeer(Vertx vertx, MonotonicClock clock) {
    GossipOptions options = LoopbackPeers.quick("a");
    parts = parts(vertx, clock, event -> {});
    peer =
        new Peer(
            new PeerConfig(
                "a",
                MemberAddress.parse("127.0.0.1:7946"),
                1,
                Map.of(),
                OptionValues.dialect(options),
                OptionValues.protocol(options),
                List.of(),
                List.of(),
                StateConfig.DEFAULT,
                List.of()),
            "run",
            new Random(1),
            new PeerCodecs(new MessageCodec(), new SerfTags(), new SerfCodec()),
            parts.keys());
  }

  /** The other parts of a node with that name. */
  static NodeParts parts(Vertx vertx, MonotonicClock clock, NodeListener listener) {
    GossipOptions options = LoopbackPeers.quick("a");
    return NodeParts.of(
        vertx,
        vertx.getOrCreateContext(),
        clock,
        LoopbackPeers.socketAndTimer(vertx),
        options,
        OptionValues.protocol(options),
        new NodeKeys(Keyring.off(), null, List.of()),
        to ->
            new MemberReport(
                new Monitoring(),
                clock::now,
                (key, value) -> Future.succeededFuture(),
                to::recovered,
                to::sharedData),
        List.of(listener),
        UserState.NONE);
  }

  void start() {
    peer.start(parts.clock().now(), effects);
    parts.inputs().attach(peer, effects);
  }
}
