package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.StateSetRequest;
import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.node.SilentMember;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RunningPeerTest {
  private static final Bytes ONE = Bytes.ofText("1");
  private static final Bytes TRANSIENT = Bytes.ofText("{\"gossip.transient\":true}");

  @RegisterExtension final ManualNode manual = new ManualNode();

  @Test
  void transientKeysSurviveNeitherARestartNorALeave() throws Exception {
    GossipNode node = manual.create();
    await(
        node.start(
            new Remembered(
                "a", 2, List.of(), List.of(saved("kept", ONE, 1), saved("lease", TRANSIENT, 2)))));
    assertThat(await(node.state().list()).entries())
        .extracting(StateEntry::key)
        .containsExactly("kept");
    await(node.state().set(new StateSetRequest("lease", TRANSIENT, 0, "")));
    manual.leaveGroup();
    assertThat(await(node.state().list()).entries())
        .extracting(StateEntry::key)
        .containsExactly("kept");
  }

  @Test
  void membersThatDoNotConfirmAreListedOnceAndInOrder() throws Exception {
    GossipNode node = manual.start("c", "b");
    await(node.setTags(Map.of("role", "web")));
    StateVersion version = await(node.state().setAll(Map.of("k", ONE)));
    List<Future<List<String>>> missing =
        List.of(node.everywhere(100), node.state().confirmed(version, 1));
    manual.advance(1_000);
    assertThat(missing).extracting(Future::result).containsOnly(List.of("b", "c"));
    assertThatThrownBy(() -> node.state().confirmed(version, 0))
        .hasMessage("millis must be at least 1, was 0");
  }

  @Test
  void suspectAndLeavingMembersCountAsPresent() throws Exception {
    GossipNode node = manual.start();
    assertFalse(await(node.get(RunningPeer::accompanied)));
    manual.join("b");
    manual.receive("b", new Suspect(1, "b", "c"));
    assertEquals(1, gauges(node).getInteger("members.suspect"));
    assertTrue(await(node.get(RunningPeer::accompanied)));
    manual.receive("b", new Dead(1, "b", "b"));
    assertFalse(await(node.get(RunningPeer::accompanied)));
    manual.join("c");
    manual.receive("c", new UserMessage(new SerfCodec().encode(new LeaveIntent(9, "c", false))));
    assertEquals(1, gauges(node).getInteger("members.leaving"));
    assertTrue(await(node.get(RunningPeer::accompanied)));
  }

  @Test
  void theFirstWaitAfterARejoinContactsOneLiveMember() throws Exception {
    GossipNode node = manual.start("b", "c");
    assertEquals(0, streamsOpenedByWaiting(node, true));
    manual.leaveGroup();
    await(node.rejoin());
    assertEquals(0, streamsOpenedByWaiting(node, false));
    assertEquals(1, streamsOpenedByWaiting(node, true));
    assertEquals(0, streamsOpenedByWaiting(node, true));
  }

  @Test
  void aMemberInUseThatStopsRespondingIsUnresponsive() throws Exception {
    GossipNode node = manual.start("b", "c");
    assertEquals(List.of(), await(node.unresponsive(Set.of("b"), Set.of())));
    manual.advance(100);
    long ping = manual.member("b").receive(Ping.class).seqNo();
    manual.receive("b", new Ack(ping, Bytes.NIL, Announcement.PLAIN));
    manual.advance(1_500);
    assertEquals(List.of("b"), await(node.unresponsive(Set.of("b"), Set.of())));
  }

  @Test
  void aHealthyPeerReportsTableSizesAndNoOptionalFields() throws Exception {
    GossipNode node = manual.start("b");
    assertFalse(node.addressLost());
    assertEquals(2, gauges(node).getInteger("sizes.known"));
    assertEquals(0, gauges(node).getInteger("blocked.udp"));
    assertThat(await(node.stats()).fieldNames())
        .containsExactlyInAnyOrder(
            "mirror", "counters", "gauges", "histograms", "agreement", "foreign", "ownProblems");
  }

  @Test
  void anAddressSeenByADepartedMemberIsNoLongerAProblem() throws Exception {
    GossipNode node = manual.start("b");
    MemberAddress elsewhere = manual.member("c").address;
    await(node.execute(running -> running.effects().mirrored("b", elsewhere)));
    assertThat(await(node.stats()).getJsonArray("problems")).hasSize(1);
    manual.receive("b", new Dead(1, "b", "b"));
    assertNull(await(node.stats()).getJsonArray("problems"));
  }

  @Test
  void anAnsweredProbeCancelsItsTimeout() throws Exception {
    GossipNode node = manual.start();
    int before = gauges(node).getInteger("wakeups");
    await(node.execute(running -> running.effects().wakeAfter(100, new Wakeup.PingLate(7))));
    assertEquals(before + 1, gauges(node).getInteger("wakeups"));
    await(node.execute(running -> running.effects().probed(1)));
    assertEquals(before, gauges(node).getInteger("wakeups"));
  }

  @Test
  void aLeaveEndsBeforeItsTimeoutIfNoMemberNeedsToHearIt() throws Exception {
    Future<Void> left = manual.start().leaveGroup();
    manual.advance(100);
    assertTrue(left.succeeded());
  }

  @Test
  void aStreamWithoutAResponseIsClosed() throws Exception {
    GossipNode node = manual.start();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.actualPort())) {
      socket
          .getOutputStream()
          .write(
              new StreamCodec(WireOptions.PLAIN)
                  .sealRequest(new Ping(7, "other", Source.NONE, Announcement.NONE)));
      SilentMember.assertClosed(socket);
    }
  }

  private static int streamsOpenedByWaiting(GossipNode node, boolean patient) throws Exception {
    return await(
        node.get(
            running -> {
              int before = running.parts().outbound().open();
              running.caughtUp(patient);
              return running.parts().outbound().open() - before;
            }));
  }

  private static JsonObject gauges(GossipNode node) throws Exception {
    return await(node.stats()).getJsonObject("gauges");
  }

  private static StateEntry saved(String key, Bytes value, long counter) {
    return new StateEntry(
        "a", key, value, new StateVersion(5, counter), 5, OptionalLong.empty(), "", false);
  }
}
