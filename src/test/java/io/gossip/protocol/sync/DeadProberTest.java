package io.gossip.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.message.Dead;
import io.gossip.message.Ping;
import io.gossip.message.PushPull;
import io.gossip.protocol.Fixture;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.protocol.RecordedEffects;
import org.junit.jupiter.api.Test;

/** Members that were declared dead are asked again, whatever has become of them. */
class DeadProberTest {
  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = fixture.out;

  /** The next ping that goes to a dead member; nobody else is there to share the work. */
  private Ping pinged() {
    out.packets.clear();
    fixture.rules.deadProber().due(out);
    assertEquals(Fixture.FIRST, out.packets.get(0).to());
    assertEquals("gone", out.packets.get(0).first(Dead.class).node(), "it may not know");
    return out.packets.get(0).first(Ping.class);
  }

  @Test
  void whoAnswersExchangesFullStateAtOnce() {
    fixture.add("gone", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
    Ping ping = pinged();
    assertTrue(fixture.rules.deadProber().acked(ping.seqNo(), out));
    assertEquals(Fixture.FIRST, out.streams.get(0).to());
    assertTrue(out.streams.get(0).request() instanceof PushPull);
    assertFalse(fixture.rules.deadProber().acked(ping.seqNo(), out), "once");
  }

  @Test
  void whoHasLeftIsLeftAlone() {
    fixture.add("left", Fixture.FIRST, MemberState.LEFT, 3, Bytes.EMPTY);
    fixture.rules.deadProber().due(out);
    assertTrue(out.packets.isEmpty());
  }

  @Test
  void theWholeGroupSendsAboutOneInEachInterval() {
    fixture.add("gone", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
    for (int i = 0; i < 9; i++) {
      fixture.ours("n" + i, 10 + i);
    }
    for (int i = 0; i < 1_000; i++) {
      fixture.rules.deadProber().due(out);
    }
    assertTrue(Math.abs(out.packets.size() - 100) < 40, "one of ten sent " + out.packets.size());
  }
}
