package io.gossip.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.wire.WireOptions;
import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.vertx.core.eventbus.ReplyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flow control, timeouts and cleanup of the calling ends of request links. */
class OutboundCallsTest {
  private static final MemberAddress TO = MemberAddress.parse("127.0.0.1:7947");
  private static final CallMessage PING = CallMessage.signal(CallMessage.Type.PING, 0);
  private static final ByteSource PONG = CallMessage.signal(CallMessage.Type.PONG, 0).encode();

  private final FakeLoop loop = new FakeLoop();
  private final Counters counters = new Counters();
  private final List<String> results = new ArrayList<>();
  private MemberAddress address = TO;
  private final OutboundCalls calls =
      new OutboundCalls(
          loop.context, "a", WireOptions.PLAIN, counters, member -> address, 3_000, 100);
  private long lastId;

  @Test
  void callsWaitUntilACongestedLinkHasDrained() {
    FakeSocket remote = open();
    remote.congested = true;
    call();
    call();
    loop.runTasks();
    remote.drain();
    assertEquals(List.of(2L, 3L), remote.takeCalls().stream().map(CallMessage::id).toList());
  }

  @Test
  void oneSecondOfSilenceCausesOnePing() {
    FakeSocket remote = open();
    for (int round = 0; round < 2; round++) {
      loop.tick(9);
      assertEquals(List.of(), remote.takeCalls());
      loop.tick(1);
      assertEquals(List.of(PING), remote.takeCalls());
      loop.tick(19);
      assertEquals(List.of(), remote.takeCalls());
      remote.sendFrame(PONG);
    }
    assertEquals(List.of(), results);
  }

  @Test
  void aCallAfterARestartIsNotLostOnTheLinkToThePreviousRun() {
    FakeSocket stale = open();
    calls.memberRestarted("b");
    call();
    loop.runTasks();
    assertEquals(List.of(PING), stale.takeCalls());
    stale.fail();
    assertEquals(1, results.size());
    assertTrue(results.get(0).startsWith("504 "), results.toString());
    loop.tick(1);
    assertEquals(1, loop.dials.size());
    assertEquals(1, results.size());
  }

  @Test
  void aLateReportOfARestartFailsNoCallToTheNewRun() {
    FakeSocket remote = open();
    calls.memberRestarted("b");
    remote.sendFrame(PONG);
    respond(remote);
    assertEquals(List.of("done"), results);
  }

  @Test
  void anUnansweredPingEndsALinkWithoutCalls() {
    FakeSocket remote = open();
    loop.tick(10);
    respond(remote);
    loop.tick(30);
    assertTrue(remote.closed);
    assertEquals(1, counters.get("requests.links.broken"));
  }

  @Test
  void anIdleLinkClosesAfterOneMinuteAndIsReopenedOnDemand() {
    FakeSocket remote = open();
    respond(remote);
    loop.tick(599);
    assertFalse(remote.closed);
    loop.tick(1);
    assertTrue(remote.closed);
    loop.tick(1);
    assertEquals(List.of(), loop.timers.set());
    respond(open());
    assertEquals(List.of("done", "done"), results);
  }

  @Test
  void aSilentHandshakeTimesOut() {
    call();
    loop.connect();
    loop.tick(29);
    assertEquals(List.of(), results);
    loop.tick(1);
    assertEquals(
        List.of("503 cannot connect to 127.0.0.1:7947: no response within 3000 ms"), results);
    assertEquals(1, counters.get("requests.links.refused"));
  }

  @Test
  void anAddressWithoutAPortIsNotDialed() {
    address = MemberAddress.parse("127.0.0.1:0");
    call();
    assertEquals(List.of("503 cannot connect to 127.0.0.1:0"), results);
  }

  @Test
  void aMemberWithoutRequestLinksIsNotDialedForOneSecond() {
    call();
    loop.connect().send(StreamFixture.CODEC.sealReply(StreamFixture.ACK));
    loop.tick(9);
    call();
    assertEquals(Collections.nCopies(2, "409 the member does not support request links"), results);
    loop.tick(1);
    call();
    assertEquals(1, loop.dials.size());
  }

  @ParameterizedTest
  @CsvSource({
    "PING, the connection to 127.0.0.1:7947 was lost: unexpected message",
    "CLOSING, the member has closed the connection"
  })
  void aClosingOrUnexpectedMessageEndsTheLink(CallMessage.Type type, String reason) {
    FakeSocket remote = open();
    remote.sendFrame(CallMessage.signal(type, 1).encode());
    assertTrue(remote.closed);
    assertEquals(List.of("504 " + reason + "; the outcome is unknown"), results);
  }

  @Test
  void onlyAChangeOfAddressEndsTheCallsToALiveMember() {
    call();
    calls.memberChanged("b", TO, false);
    loop.runTasks();
    assertEquals(List.of(), results);
    calls.memberChanged("b", MemberAddress.parse("127.0.0.2:7947"), false);
    loop.runTasks();
    assertEquals(List.of("503 the member has moved to 127.0.0.2:7947"), results);
  }

  @Test
  void aLeaveClosesAnIdleLinkAtOnce() {
    FakeSocket remote = open();
    respond(remote);
    calls.memberChanged("b", null, true);
    loop.runTasks();
    assertTrue(remote.closed);
  }

  @Test
  void aLeaveClosesABusyLinkAfterItsLastResponse() {
    FakeSocket remote = open();
    calls.memberChanged("b", null, true);
    loop.tick(5);
    respond(remote);
    loop.tick(1);
    assertEquals(List.of("done"), results);
    assertTrue(remote.closed);
  }

  @Test
  void callsWaitUpTo64MebibytesPerMemberAnd128InTotal() {
    Bytes payload = Bytes.wrap(new byte[512 * 1024]);
    for (int i = 0; i < 128; i++) {
      call("b", payload);
      call("c", payload);
    }
    call("b", Bytes.ofText("x"));
    call("d", Bytes.ofText("x"));
    assertEquals(
        List.of(
            "429 the send queue for the member has reached its limit of 67108864 bytes",
            "429 the send queue for all members has reached its limit of 134217728 bytes"),
        results);

    loop.refuse();
    results.clear();
    call("b", payload);
    assertEquals(List.of(), results);
  }

  @Test
  void closingReleasesEverything() {
    FakeSocket remote = open();
    call("c", Bytes.EMPTY);
    calls.close("stopped");
    assertThat(results)
        .containsExactlyInAnyOrder("503 stopped", "504 stopped; the outcome is unknown");
    assertTrue(remote.closed);
    assertEquals(0, loop.openClients);
    assertEquals(List.of(), loop.timers.set());
  }

  /** Returns a link with one unanswered call. */
  private FakeSocket open() {
    call();
    FakeSocket remote = loop.openLink();
    assertEquals(1, remote.takeCalls().size());
    return remote;
  }

  private void respond(FakeSocket remote) {
    remote.sendFrame(CallMessage.response(lastId, Bytes.ofText("done")).encode());
  }

  private void call() {
    call("b", Bytes.EMPTY);
  }

  private void call(String member, Bytes payload) {
    calls.send(
        member,
        new Call(
            ++lastId,
            "e",
            payload,
            3_600_000,
            (call, response, failure) ->
                results.add(
                    failure instanceof ReplyException reply
                        ? reply.failureCode() + " " + reply.getMessage()
                        : response.text())));
  }
}
