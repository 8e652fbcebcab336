package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.ConditionJson;
import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Origin;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.state.StateConfig;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.health.Severity;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A problem is reported under one identity from its start to its end. */
class ProblemsTest {
  private static final MemberAddress RIVAL = MemberAddress.parse("127.0.0.1:7950");
  private static final Bytes VERSIONS = Bytes.ofHex("010502000000");

  private final List<Problem> told = new ArrayList<>();
  private List<Problem> current = List.of();
  private final PeerEffects out =
      new SilentEffects() {
        @Override
        public void problems(List<Problem> problems) {
          List<String> known = current.stream().map(Problem::id).toList();
          problems.stream().filter(each -> !known.contains(each.id())).forEach(told::add);
          current = problems;
        }

        @Override
        public void sendPacket(MemberAddress to, List<Encoded> parts, boolean checksummed) {
          if (parts.get(0).message() instanceof Ping sent) {
            ping = sent.seqNo();
          }
        }

        @Override
        public void openStream(long token, MemberAddress to, GossipMessage request) {
          if (request instanceof PushPull) {
            exchange = token;
          }
        }
      };
  private long exchange;
  private long ping;
  private long now = 1_700_000_000_000L;

  private Peer start(String... seeds) {
    Peer peer = TestPeer.memberlist(seeds);
    peer.start(now, out);
    return peer;
  }

  private void pass(Peer peer, int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      peer.woken(now, new Wakeup.ProbeDue(), out);
    }
  }

  private void claimed(Peer peer, String name, MemberAddress address) {
    Alive claim = new Alive(7, name, address, Bytes.EMPTY, VERSIONS, Announcement.NONE);
    peer.received(now, new Origin(address, 100), claim, out);
  }

  @Test
  void aSeedThatCannotBeResolvedIsReportedUntilItIs() {
    Peer peer = start("nowhere:7946");
    for (int i = 0; i < 5; i++) {
      peer.resolved(now, "nowhere:7946", List.of(), out);
      pass(peer, 1);
    }
    assertEquals(List.of(), told, "during the time for a first join");
    pass(peer, 4);
    List<String> both = List.of("not-joined ", "seed nowhere:7946");
    assertEquals(both, told.stream().map(Problem::id).toList());
    assertEquals(peer.problems(now), told.stream().map(Problem::text).toList());
    peer.resolved(now, "nowhere:7946", List.of(RIVAL), out);
    pass(peer, 1);
    assertEquals(both, told.stream().map(Problem::id).toList());
    assertEquals(both.subList(0, 1), current.stream().map(Problem::id).toList());
  }

  @Test
  void aNameConflictIsReportedUntilItHasBeenSilentForAMinute() {
    Peer peer = start();
    claimed(peer, "self", RIVAL);
    peer.received(now, new Origin(RIVAL, 100), new Ack(ping, Bytes.NIL, Announcement.NONE), out);
    pass(peer, 30);
    assertEquals(1, told.size(), told.toString());
    assertTrue(told.get(0).text().contains("127.0.0.1:7950 also uses the name self"));
    pass(peer, 31);
    assertEquals(1, told.size(), told.toString());
    assertEquals(List.of(), current);
    assertEquals(List.of(), peer.problems(now));
  }

  /** As Nomad's servers do, and Consul's with another datacenter. */
  @Test
  void aClusterThatRespondsButNeverListsThisPeerIsReported() {
    Peer peer = start("pool:4648");
    NodeState server =
        new NodeState("server", RIVAL, Bytes.EMPTY, 3, 0, VERSIONS, Announcement.NONE);
    PushPull state = new PushPull(false, List.of(server), Bytes.EMPTY);
    peer.resolved(now, "pool:4648", List.of(RIVAL), out);
    peer.streamAnswered(now, exchange, state, out); // The name is free.
    peer.streamAnswered(now, exchange, state, out);
    assertEquals("waiting for seed server to list this peer as a member", peer.notReady());
    for (int i = 0; i < 2; i++) {
      pass(peer, 7);
      peer.woken(now, new Wakeup.PushPullDue(), out);
      peer.streamAnswered(now, exchange, state, out);
    }
    assertEquals(List.of(), told, "the word of its join may only be late");
    pass(peer, 3);
    peer.woken(now, new Wakeup.PushPullDue(), out);
    peer.streamAnswered(now, exchange, state, out);
    pass(peer, 1);
    assertEquals(List.of("refused"), told.stream().map(Problem::code).toList());
    String text = told.get(0).text();
    assertTrue(
        text.startsWith(
            "this peer is refused by server, which responds but has not listed it as a member for 11 s"),
        text);
    assertEquals("this peer is refused by server", peer.notReady());
    assertFalse(peer.agreement(now).agreed());
  }

  @Test
  void isolationIsReportedOnceHoweverLongItLasts() {
    Peer peer = start();
    pass(peer, 100);
    claimed(peer, "other", RIVAL);
    pass(peer, 12);
    assertEquals(1, told.size(), told.toString());
    assertTrue(told.get(0).text().startsWith("the only other member has not responded for 9 s"));
    pass(peer, 3);
    assertEquals(1, told.size(), told.toString());
    peer.leave(now, out);
    assertEquals(List.of(), peer.problems(now), "whoever has left misses nobody");
  }

  @Test
  void liveStateThatDoesNotFitIsCriticalUntilItsOwnerIsGone() {
    StateConfig small = new StateConfig(true, 0, 1_000, 1_000, 65_536, 65_536);
    Peer peer = TestPeer.with(List.of(), small, false);
    peer.start(now, out);
    Bytes serf = Bytes.ofHex("010502020505");
    Alive claim = new Alive(7, "big", RIVAL, Bytes.EMPTY, serf, Announcement.NONE);
    peer.received(now, new Origin(RIVAL, 100), claim, out);
    StateVersion version = new StateVersion(now, 1);
    Item item = new Item("k", Bytes.wrap(new byte[70_000]), version, 0, "");
    OfOwner state =
        new OfOwner("big", StateVersion.ZERO, StateVersion.ZERO, version, 0, List.of(item));
    peer.received(now, new Origin(RIVAL, 100), StateDelta.of(state, false), out);
    pass(peer, 1);
    assertEquals(List.of("state-full"), told.stream().map(Problem::code).toList());

    JsonObject stats = ConditionJson.addProblems(new JsonObject(), peer.currentProblems(now));
    Health health = Health.of(Observation.of(now, peer.members(now), stats));
    assertEquals(Severity.CRITICAL, health.status());
    assertEquals("Shared state is full", health.headline());
    assertEquals(List.of("big"), health.findings().get(0).members());

    peer.received(now, new Origin(RIVAL, 100), new Dead(7, "big", "big"), out);
    pass(peer, 1);
    assertEquals(List.of(), peer.problems(now));
    assertEquals(List.of(), current);
  }
}
