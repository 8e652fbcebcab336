package io.gossip.core.protocol.sync;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static io.gossip.member.MemberState.SUSPECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.membership.Reaper;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a push/pull sends, and what it changes. */
class MergeTest {
  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = fixture.out;

  private static NodeState node(String name, int port, int state) {
    MemberAddress address = MemberAddress.parse("10.0.0.9:" + port);
    return new NodeState(name, address, Bytes.EMPTY, 5, state, Fixture.PLAIN, Announcement.NONE);
  }

  private String merge(NodeState... nodes) {
    PushPull exchange = new PushPull(false, List.of(nodes), Bytes.EMPTY);
    return fixture.rules.pushPulls().merge(fixture.now, exchange, Fixture.FIRST, out);
  }

  private Entry entry(String name) {
    return fixture.core.members().get(name);
  }

  /** A failure that is learned only from a push/pull may still be refuted. */
  @Test
  void statesAreMergedAsInMemberlist() {
    Map<Integer, MemberState> expected =
        Map.of(
            NodeState.ALIVE, ALIVE,
            NodeState.SUSPECT, SUSPECT,
            NodeState.DEAD, SUSPECT,
            NodeState.LEFT, LEFT);
    expected.forEach(
        (told, held) -> {
          fixture.add("n" + told, address(told + 1), ALIVE, 5, Bytes.EMPTY);
          NodeState heard =
              new NodeState(
                  "n" + told,
                  address(told + 1),
                  Bytes.EMPTY,
                  5,
                  told,
                  Fixture.PLAIN,
                  Announcement.NONE);
          assertEquals("", merge(heard));
          assertEquals(held, entry("n" + told).state(), "told " + told);
        });
    assertEquals("self", entry("n" + NodeState.DEAD).suspicion().accuser());
  }

  private static MemberAddress address(int number) {
    return MemberAddress.parse("10.0.0." + number + ":7946");
  }

  @Test
  void anUnknownStateIsIgnored() {
    merge(node("n", 1, 9));
    assertNull(entry("n"));
    assertEquals(List.of(Refusal.MALFORMED), out.refusals);
  }

  @Test
  void aMemberWithoutAPortGetsTheLocalPort() {
    merge(node("n", 0, NodeState.ALIVE), node("m", 1, NodeState.ALIVE));
    assertEquals(7946, entry("n").address().port());
    assertEquals(1, entry("m").address().port());
  }

  @Test
  void allMembersExceptLongDepartedOnesAreSent() {
    Map<String, Integer> expected = new TreeMap<>(Map.of("self", NodeState.ALIVE));
    int number = 1;
    for (MemberState state : List.of(ALIVE, SUSPECT, DEAD, LEFT)) {
      fixture.add(state.text(), address(number++), state, 5, Bytes.EMPTY);
    }
    fixture.add("unborn", address(number), DEAD, 0, Bytes.EMPTY); // it was never listed as alive
    expected.put(ALIVE.text(), NodeState.ALIVE);
    expected.put(SUSPECT.text(), NodeState.SUSPECT);
    expected.put(DEAD.text(), NodeState.DEAD);
    expected.put(LEFT.text(), NodeState.LEFT);
    assertEquals(expected, states(fixture.rules.pushPulls().request(true)));

    new Reaper(fixture.core).dropGone(fixture.now + 30_001);
    expected.remove(DEAD.text());
    expected.remove(LEFT.text());
    assertEquals(expected, states(fixture.rules.pushPulls().request(true)));
    PushPull asked = new PushPull(true, List.of(node(DEAD.text(), 1, 0)), Bytes.EMPTY);
    expected.put(DEAD.text(), NodeState.DEAD);
    assertEquals(expected, states(fixture.rules.pushPulls().reply(asked)), "who asks is told");
  }

  private static Map<String, Integer> states(PushPull exchange) {
    return exchange.nodes().stream()
        .collect(Collectors.toMap(NodeState::name, NodeState::state, (a, b) -> -1, TreeMap::new));
  }

  @Test
  void aQueryForOneNameReturnsOnlyThatMember() {
    fixture.add("n", Fixture.FIRST, DEAD, 5, Bytes.EMPTY);
    PushPulls pushPulls = fixture.rules.pushPulls();
    assertEquals(Map.of("n", NodeState.DEAD), states(pushPulls.reply(PushPull.about("n"))));
    assertEquals(Map.of(), states(pushPulls.reply(PushPull.about("nobody"))));
  }

  /** The interval grows with the cluster, so that the cost per member stays the same. */
  @Test
  void pushPullsRunAtTheirIntervalAndStopWithALeave() {
    fixture.add("n", Fixture.FIRST, ALIVE, 5, Bytes.EMPTY);
    PushPulls pushPulls = fixture.rules.pushPulls();
    for (int i = 0; i < 20; i++) {
      out.clear();
      pushPulls.start(out);
      assertTrue(out.wakeups.get(0).millis() < 30_000);
      pushPulls.due(out);
      assertEquals(30_000, out.wakeups.get(1).millis());
      assertEquals(Fixture.FIRST, out.streams.get(0).to());
    }
    fixture.core.self().leaving(true);
    out.clear();
    pushPulls.due(out);
    assertEquals(List.of(), out.streams);
  }

  @Test
  void anIntervalOfZeroDisablesPushPulls() {
    ProtocolConfig lan = ProtocolConfig.lan();
    ProtocolConfig never =
        new ProtocolConfig(
            lan.probing(),
            lan.suspicions(),
            lan.gossip(),
            new ProtocolConfig.Repair(0, 1_000, 30_000),
            lan.memory());
    Fixture quiet = new Fixture(never);
    quiet.rules.pushPulls().start(quiet.out);
    assertEquals(new ArrayList<>(), quiet.out.wakeups);
  }

  /** Peers compare digests, so the whole cluster does one full exchange every ten minutes. */
  @Test
  void peersRarelyExchangeTheFullState() {
    fixture.ours("n", 1);
    for (int i = 0; i < 2_000; i++) {
      fixture.rules.pushPulls().due(out);
    }
    int asked = out.streams.size(); // with two members, each does so in every 40th interval
    assertTrue(asked > 20 && asked < 90, "asked " + asked + " times");
  }
}
