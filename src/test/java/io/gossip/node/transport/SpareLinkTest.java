package io.gossip.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each test begins with one unanswered call on an open link. A tick is 100 ms. */
class SpareLinkTest {
  private static final MemberAddress TO = MemberAddress.parse("127.0.0.1:7947");

  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private final List<String> results = new ArrayList<>();
  private final OutboundCalls calls =
      new OutboundCalls(loop.context, "a", WireOptions.PLAIN, counters, member -> TO, 10_000, 100);
  private final Call first = call(1);
  private final FakeSocket old = loop.openLink();

  @Test
  void aSilentLinkIsReplacedWhenTheMemberRespondsOnAnother() {
    FakeSocket spare = spareRespondsAfter(14);
    call(2);
    loop.tick(17);
    assertThat(requests(spare)).isEmpty();
    loop.tick(1);
    assertThat(requests(spare)).containsExactly(2L);
    assertThat(requests(old)).containsExactly(1L);
    assertEquals(1, counters.get("requests.links.replaced"));
  }

  @Test
  void aReplacedLinkClosesAfterItsLastResponse() {
    spareRespondsAfter(14);
    loop.tick(50);
    old.sendFrame(CallMessage.response(1, Bytes.EMPTY).encode());
    loop.tick(1);
    assertThat(results).containsExactly("1 succeeded");
    assertTrue(old.closed);
  }

  @Test
  void aCallWithAShortTimeoutRevealsTheSilenceToo() {
    first.expire();
    FakeSocket spare = spareRespondsAfter(14);
    loop.tick(18);
    call(2);
    assertThat(requests(spare)).containsExactly(2L);
  }

  @Test
  void afterAPauseOrAnOutageTheLinkHasAsLongAgainToResume() {
    FakeSocket spare = spareRespondsAfter(40);
    call(2);
    loop.tick(42);
    pong(old, 0);
    assertThat(requests(old)).containsExactly(1L, 2L);
    loop.tick(1);
    assertTrue(spare.closed);
    assertThat(results).isEmpty();
  }

  @Test
  void aSlowTransferIsNotSilence() {
    for (int second = 0; second < 20; second++) {
      loop.tick(10);
      old.sendFrame(CallMessage.PROGRESS.encode());
    }
    assertKept();
  }

  @Test
  void aMemberThatDoesNotAcknowledgeSlowTransfersKeepsItsLink() {
    loop.tick(14);
    pong(loop.openLink(), 0);
    loop.tick(85);
    assertKept();
  }

  @Test
  void aRefusedSpareFailsNoCallAndIsNotDialedAgain() {
    loop.tick(14);
    loop.refuse();
    loop.tick(85);
    assertKept();
  }

  @Test
  void aSpareThatHasBrokenReplacesNothing() {
    spareRespondsAfter(14).close();
    loop.tick(85);
    assertKept();
  }

  private void assertKept() {
    call(2);
    assertThat(requests(old)).containsExactly(1L, 2L);
    assertFalse(old.closed);
    assertThat(loop.dials).isEmpty();
    assertThat(results).isEmpty();
  }

  private FakeSocket spareRespondsAfter(int ticks) {
    loop.tick(ticks);
    FakeSocket spare = loop.openLink();
    pong(spare, spare.takeCalls().get(0).id());
    return spare;
  }

  private static void pong(FakeSocket remote, long id) {
    remote.sendFrame(CallMessage.signal(CallMessage.Type.PONG, id).encode());
  }

  private List<Long> requests(FakeSocket remote) {
    loop.runTasks();
    return remote.takeCalls().stream()
        .filter(message -> message.type() == CallMessage.Type.REQUEST)
        .map(CallMessage::id)
        .toList();
  }

  private Call call(long id) {
    Call.Listener listener =
        (call, response, failure) -> results.add(id + (failure == null ? " succeeded" : " failed"));
    Call call = new Call(id, "e", Bytes.EMPTY, 3_600_000, listener);
    calls.send("b", call);
    return call;
  }
}
