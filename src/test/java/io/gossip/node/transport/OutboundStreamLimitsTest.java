package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.UserMessage;
import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.MonotonicClock;
import io.netty.channel.ConnectTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits, counters and cleanup of outbound streams. */
class OutboundStreamLimitsTest extends StreamFixture {
  private static final MemberAddress TO = MemberAddress.parse("127.0.0.1:7947");
  private static final UserMessage MESSAGE = new UserMessage(Bytes.ofText("m"));

  private final OutboundStreams streams =
      new OutboundStreams(
          loop.vertx,
          5_000,
          new PeerInputs(new MonotonicClock(), new Faults(counters), counters),
          CODEC,
          counters,
          foreign);

  @Test
  void anAnsweredStreamIsCountedAndClosed() {
    streams.open(1, TO, PING);
    FakeSocket remote = loop.connect();
    assertFalse(remote.ended);
    byte[] reply = CODEC.sealReply(namelessMember());
    remote.send(reply);
    assertTrue(remote.closed);
    assertEquals(1, reports());
    assertEquals(remote.take().length, counters.get("streams.bytes.out"));
    assertEquals(reply.length, counters.get("streams.bytes.in"));
    assertEquals(1, counters.get("streams.out.ping"));
    assertEquals(1, counters.get("streams.answers.push-pull"));
    assertEquals(1, counters.get("drops.no-name"));
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void anErrorIsReportedOnce() {
    streams.open(1, TO, PING);
    FakeSocket remote = loop.connect();
    remote.fail();
    assertTrue(remote.closed);
    assertEquals(1, counters.get("streams.failed.connection-broken"));
    assertEquals(1, reports());
  }

  @Test
  void anEncryptedReplyIsCountedAsForeignTraffic() {
    Keyring keys = Keyring.of(List.of(Bytes.ofText("0123456789abcdef")));
    streams.open(1, TO, PING);
    loop.connect().send(new StreamCodec(WireOptions.PLAIN.withKeyring(keys)).sealReply(ACK));
    assertEquals(1, counters.get("drops.encrypted,-and-no-key-here"));
    assertEquals(1, counters.get("foreign.key"));
    assertEquals(1, reports());
  }

  @Test
  void onlyAnUndoubtedRefusalCountsAsRefused() {
    for (int token = 0; token < 3; token++) {
      streams.open(token, TO, PING);
    }
    loop.refuse();
    assertEquals(1, counters.get("streams.failed.connection-refused"));
    loop.dials.remove().result().fail(new ConnectTimeoutException());
    assertEquals(1, counters.get("streams.failed.timed-out"));
    streams.doubtRefusals(TO::equals);
    loop.refuse();
    assertEquals(1, counters.get("streams.failed.connection-broken"));
  }

  @Test
  void aConnectionAfterTheDeadlineIsClosedUnused() {
    streams.open(1, TO, PING);
    loop.tick(1);
    FakeSocket remote = loop.connect();
    assertTrue(remote.closed);
    assertEquals(0, remote.take().length);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMessageHoldsItsConnectionUntilTheReceiverClosesIt(boolean notice) {
    for (int token = 0; token < 20; token++) {
      streams.open(token, TO, message(notice, Bytes.ofText("m")));
    }
    assertEquals(16, streams.open());
    FakeSocket remote = loop.connect();
    assertFalse(remote.ended);
    assertEquals(15, loop.dials.size());
    remote.close();
    assertEquals(16, loop.dials.size());
    assertEquals(0, counters.get("streams.failed.connection-broken"));
    loop.refuse();
    assertEquals(0, reports());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void messagesWaitUpTo32MebibytesPerAddressAnd64InTotal(boolean notice) {
    // Each message is charged 1 KiB beyond its payload.
    GossipMessage message = message(notice, Bytes.wrap(new byte[1_023 * 1_024]));
    long token = 0;
    for (int port = 1; port <= 2; port++) {
      for (int i = 0; i < 16 + 32 + 1; i++) {
        streams.open(token++, MemberAddress.parse("127.0.0.1:" + port), message);
      }
      assertEquals(port, streams.overflows());
    }
    streams.open(token, TO, MESSAGE);
    assertEquals(3, counters.get("streams.overflowed"));
  }

  @Test
  void closingNeitherConnectsNorReportsTheRemainingStreams() {
    for (int token = 0; token < 20; token++) {
      streams.open(token, TO, MESSAGE);
    }
    streams.open(20, TO, PING);
    streams.close();
    assertEquals(17, loop.dials.size());
    assertEquals(0, streams.open());
    assertEquals(0, loop.openClients);
    assertEquals(0, reports());
    assertEquals(List.of(), loop.timers.set());
  }

  private static GossipMessage message(boolean notice, Bytes payload) {
    return notice ? new Notice(1, "a", false, payload, "") : new UserMessage(payload);
  }

  /** No peer is attached, so each report to it is counted as a drop. */
  private long reports() {
    return counters.get("drops.not-running");
  }
}
