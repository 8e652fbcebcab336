package io.gossip.core.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.RecordedEffects.Packet;
import io.gossip.core.protocol.Wakeup;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastCallTest {
  private static Fixture suspecting(ProtocolConfig config, String... accusers) {
    Fixture peer = new Fixture(config);
    for (int i = 1; i <= 6; i++) {
      peer.ours("n" + i, i);
    }
    for (String accuser : accusers) {
      peer.rules.suspectRule().apply(peer.now, new Suspect(3, "n1", accuser), null, peer.out);
    }
    return peer;
  }

  private static List<Delay> planned(Fixture peer) {
    return peer.out.wakeups.stream()
        .filter(delay -> delay.wakeup() instanceof Wakeup.LastCallDue)
        .toList();
  }

  /** Fires all planned calls, and returns the delays of those that reached the suspect. */
  private static List<Long> calls(Fixture peer) {
    return planned(peer).stream().filter(delay -> tells(peer, delay)).map(Delay::millis).toList();
  }

  private static boolean tells(Fixture peer, Delay delay) {
    peer.out.clear();
    peer.rules.woken(peer.now + delay.millis(), delay.wakeup(), peer.out);
    for (Packet packet : peer.out.packets) {
      assertThat(packet.first(Suspect.class)).isEqualTo(new Suspect(3, "n1", "self"));
    }
    return recipients(peer).contains("n1");
  }

  /** The members to which the call that was fired last was sent. */
  private static List<String> recipients(Fixture peer) {
    return peer.out.packets.stream()
        .map(packet -> peer.core.members().at(packet.to()).name())
        .toList();
  }

  @Test
  void theAccuserCallsOnceBeforeTheConfirmedEnd() {
    Fixture peer = suspecting(ProtocolConfig.lan(), "self", "n5", "n6");
    assertThat(calls(peer)).containsExactly(3_850L);
    assertThat(recipients(peer)).containsExactly("n1");
  }

  @Test
  void anUnconfirmedSuspicionIsRepeatedToOtherMembers() {
    Fixture peer = suspecting(ProtocolConfig.lan(), "self");
    assertThat(calls(peer)).hasSize(1);
    assertThat(recipients(peer)).hasSize(4).doesNotHaveDuplicates().doesNotContain("self");
  }

  @Test
  void aPeerThatHasConfirmedTheSuspicionCallsToo() {
    assertThat(calls(suspecting(ProtocolConfig.lan(), "n5", "n6", "self"))).containsExactly(3_850L);
  }

  @Test
  void aSlowNetworkLeavesMoreTimeForTheRefutation() {
    Fixture peer = suspecting(ProtocolConfig.wan(), "self");
    long timeout = peer.core.members().get("n1").suspicion().endsAt() - peer.now;
    assertThat(calls(peer)).containsExactly(timeout - 900);
  }

  @Test
  void otherPeersDoNotCall() {
    assertThat(planned(suspecting(ProtocolConfig.lan(), "n4", "n5", "n6"))).isEmpty();
  }

  @Test
  void aRefutedSuspicionNeedsNoCall() {
    Fixture peer = suspecting(ProtocolConfig.lan(), "self");
    assertThat(planned(peer)).hasSize(1);
    peer.core.members().get("n1").suspicion(null);
    peer.core.members().become(peer.core.members().get("n1"), MemberState.ALIVE, peer.now);
    assertThat(calls(peer)).isEmpty();
  }

  @Test
  void memberlistDoesNotCall() {
    assertThat(planned(suspecting(ProtocolConfig.lan().memberlistRules(), "self"))).isEmpty();
  }
}
