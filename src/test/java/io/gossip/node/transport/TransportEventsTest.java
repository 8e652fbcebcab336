package io.gossip.node.transport;

import static io.gossip.node.transport.FakeLoop.fake;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Origin;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.message.Watch;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PeerCodecs;
import io.gossip.core.peer.PeerConfig;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.serf.Keys;
import io.gossip.core.state.StateConfig;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events of the transport reach a peer that knows one other member. */
class TransportEventsTest {
  private static final MemberAddress OTHER = MemberAddress.parse("127.0.0.1:7947");

  private final Counters counters = new Counters();
  private final PeerInputs inputs =
      new PeerInputs(new MonotonicClock(() -> 1_000, () -> 0), new Faults(counters), counters);
  private final List<Wakeup> wakeups = new ArrayList<>();
  private long watchToken;
  private final PeerEffects effects =
      fake(
          PeerEffects.class,
          (method, arguments) -> {
            if (method.equals("wakeAfter")) {
              wakeups.add((Wakeup) arguments[1]);
            } else if (method.equals("openWatch")) {
              watchToken = (Long) arguments[0];
            }
            return null;
          });
  private final Peer peer =
      new Peer(
          new PeerConfig(
              "a",
              MemberAddress.parse("127.0.0.1:7946"),
              1,
              Map.of(),
              Dialect.SERF,
              ProtocolConfig.lan(),
              List.of(),
              List.of(),
              StateConfig.DEFAULT,
              List.of()),
          "run",
          new Random(1),
          new PeerCodecs(new MessageCodec(), new SerfTags(), new SerfCodec()),
          Keys.NONE);

  @BeforeEach
  void meet() {
    peer.start(1_000, effects);
    inputs.attach(peer, effects);
    Bytes versions = Bytes.wrap(new byte[] {1, 5, 2, 2, 5, 4});
    NodeState other =
        new NodeState("b", OTHER, Bytes.EMPTY, 1, NodeState.ALIVE, versions, Announcement.PLAIN);
    inputs.streamReceived(1, OTHER, new PushPull(true, List.of(other), Bytes.EMPTY));
    inputs.received(
        new Origin(OTHER, 100), new Ping(1, "a", new Source(OTHER, "b"), Announcement.PLAIN));
  }

  @Test
  void aMemberIsFoundByAddressWhileThePeerRuns() {
    assertEquals("b", inputs.peerAt(OTHER));
    inputs.detach();
    assertNull(inputs.peerAt(OTHER));
  }

  @Test
  void aMoveChangesTheAddressOfThePeer() {
    MemberAddress next = MemberAddress.parse("127.0.0.2:7946");
    inputs.moved(next);
    assertEquals(next, peer.liveAddress(1_000, "a"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOutboundMonitoringConnectionCountsUntilItEnds(boolean orderly) {
    List.copyOf(wakeups).stream().filter(Wakeup.WatchDue.class::isInstance).forEach(inputs::woken);
    inputs.watchOpened(watchToken, new Watch("b", 1));
    assertEquals(1, peer.watches().count());
    inputs.watchEnded(watchToken, orderly);
    assertEquals(0, peer.watches().count());
  }

  @Test
  void anInboundMonitoringConnectionCountsUntilItEnds() {
    inputs.streamReceived(2, OTHER, new Watch("b", 1));
    assertEquals(1, peer.watches().count());
    inputs.watcherEnded(2);
    assertEquals(0, peer.watches().count());
  }
}
