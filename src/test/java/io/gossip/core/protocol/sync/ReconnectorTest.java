package io.gossip.core.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.dispatch.PacketDelivery;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReconnectorTest {
  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = fixture.out;

  enum Transport {
    UDP,
    TCP
  }

  /** Starts an attempt to reach the failed member, and returns the delivery of its ack. */
  private Runnable ping(Transport transport) {
    out.clear();
    if (transport == Transport.UDP) {
      fixture.rules.reconnector().pingOverUdp(out);
      assertEquals(Fixture.FIRST, out.packets.get(0).to());
      assertEquals("gone", out.packets.get(0).first(Dead.class).node(), "it may not know");
      assertEquals(List.of(), out.streams);
      Ack ack = ackOfNamed(out.packets.get(0).first(Ping.class));
      return () ->
          new PacketDelivery(fixture.core, fixture.rules, fixture.now, Fixture.FIRST, out)
              .onAck(ack);
    }
    fixture.rules.rejoiner().start(out);
    fixture.rules.rejoiner().due(1, out);
    RecordedEffects.Stream stream = onlyStream();
    assertEquals(Fixture.FIRST, stream.to());
    Ack ack = ackOfNamed((Ping) stream.request());
    return () -> respond(stream, ack);
  }

  private static Ack ackOfNamed(Ping ping) {
    assertEquals("gone", ping.node(), "only the expected member acknowledges");
    return new Ack(ping.seqNo(), Bytes.NIL, Announcement.NONE);
  }

  /** Returns and forgets the one stream that was opened since the last call. */
  private RecordedEffects.Stream onlyStream() {
    assertEquals(1, out.streams.size(), out.streams.toString());
    return out.streams.remove(0);
  }

  private void respond(RecordedEffects.Stream stream, GossipMessage response) {
    fixture.rules.client().answered(fixture.now, stream.token(), response, out);
  }

  private void addFailedMember() {
    fixture.core.self().merged(true);
    fixture.add("gone", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
  }

  /** Reconnects in the Serf dialect, where the other side has the given entry for this name. */
  private void reconnectAndFind(Transport transport, MemberAddress address, int state) {
    fixture.core.layer(Fixture.GUARDED);
    addFailedMember();
    ping(transport).run();
    RecordedEffects.Stream query = onlyStream();
    assertEquals(PushPull.about("self"), query.request());
    NodeState held =
        new NodeState("self", address, Bytes.EMPTY, 1, state, Fixture.PLAIN, Announcement.NONE);
    respond(query, new PushPull(false, List.of(held), Bytes.EMPTY));
  }

  private long assertJoins() {
    RecordedEffects.Stream stream = onlyStream();
    assertEquals(Fixture.FIRST, stream.to());
    assertTrue(((PushPull) stream.request()).join());
    return stream.token();
  }

  @ParameterizedTest
  @EnumSource
  void aMemberThatAcknowledgesItsNameIsJoinedOnce(Transport transport) {
    addFailedMember();
    Runnable ack = ping(transport);
    ack.run();
    long join = assertJoins();
    fixture.rules.client().failed(fixture.now, join, StreamFailure.RESET, "", out);
    ack.run();
    assertEquals(List.of(), out.streams);
  }

  @ParameterizedTest
  @EnumSource
  void aSerfClusterIsJoinedIfTheLocalNameIsFree(Transport transport) {
    reconnectAndFind(transport, Fixture.OWN, NodeState.DEAD);
    assertJoins();
  }

  /** Asserts that a cluster in which a live member has the local name is not joined. */
  private void reconnectToLiveOwner(
      Transport transport, MemberAddress owner, List<MemberAddress> takenBy) {
    reconnectAndFind(transport, owner, NodeState.ALIVE);
    RecordedEffects.Stream check = onlyStream();
    assertEquals(owner, check.to());
    respond(check, new Ack(((Ping) check.request()).seqNo(), Bytes.NIL, Announcement.NONE));
    assertEquals(List.of(), out.streams);
    assertEquals(takenBy, out.nameOwners);
  }

  @ParameterizedTest
  @EnumSource
  void aLonePeerLosesANameThatALiveMemberHasTaken(Transport transport) {
    reconnectToLiveOwner(transport, Fixture.SECOND, List.of(Fixture.SECOND));
  }

  @ParameterizedTest
  @EnumSource
  void aRivalCannotTakeTheNameOnItsOwnClaim(Transport transport) {
    reconnectToLiveOwner(transport, Fixture.FIRST, List.of());
  }

  @ParameterizedTest
  @EnumSource
  void aPeerThatIsLeavingDoesNotJoin(Transport transport) {
    addFailedMember();
    Runnable ack = ping(transport);
    fixture.core.self().leaving(true);
    ack.run();
    assertEquals(List.of(), out.streams);
  }

  @Test
  void aHangingTcpPingNeitherDelaysNorRepeatsTheJoin() {
    addFailedMember();
    Runnable lateAck = ping(Transport.TCP);
    ping(Transport.UDP).run();
    assertJoins();
    lateAck.run();
    assertEquals(List.of(), out.streams);
  }

  @Test
  void aMemberThatLeftIsNotPinged() {
    fixture.add("left", Fixture.FIRST, MemberState.LEFT, 3, Bytes.EMPTY);
    fixture.rules.reconnector().pingOverUdp(out);
    assertTrue(out.packets.isEmpty());
  }

  @Test
  void theClusterSendsAboutOnePingPerInterval() {
    fixture.add("gone", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
    for (int i = 0; i < 9; i++) {
      fixture.ours("n" + i, 10 + i);
    }
    for (int i = 0; i < 1_000; i++) {
      fixture.rules.reconnector().pingOverUdp(out);
    }
    assertTrue(Math.abs(out.packets.size() - 100) < 40, "one of ten sent " + out.packets.size());
  }
}
