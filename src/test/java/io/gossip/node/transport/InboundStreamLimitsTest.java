package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.UserMessage;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.netty.channel.ChannelOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits and error paths of inbound streams. */
class InboundStreamLimitsTest extends StreamFixture {
  @Test
  void streamsBeyond128WaitAndThoseBeyondTheQueueAreClosed() {
    List<FakeSocket> all =
        IntStream.range(0, 128 + 1_024).mapToObj(i -> accept("127.0.0." + (1 + i % 4))).toList();
    assertEquals(128, inbound.open());
    assertEquals(128, loop.timers.set().size());
    assertTrue(accept("127.0.0.1").closed);
    loop.runTasks();
    assertEquals(1, counters.get("streams.turned-away"));
    assertEquals(0, counters.get("streams.gone"));

    all.get(500).close();
    assertEquals(1, counters.get("streams.gone"));
    assertTrue(all.get(128).paused);
    all.get(0).close();
    assertFalse(all.get(128).paused);
  }

  @Test
  void aClosedStreamFreesExactlyOnePlaceOfItsHost() {
    accept("127.0.0.1").close();
    List<FakeSocket> all = IntStream.range(0, 70).mapToObj(i -> accept("127.0.0.1")).toList();
    assertEquals(64, inbound.open());
    all.get(0).close();
    assertEquals(64, inbound.open());
  }

  @Test
  void theStartupTimeoutSparesAStreamThatIsBeingServed() {
    started = false;
    FakeSocket early = accept("127.0.0.1");
    FakeSocket late = accept("127.0.0.1");
    loop.tick(1);
    started = true;
    inbound.serveWaiting();
    loop.tick(1);
    assertTrue(early.closed);
    assertFalse(late.closed);
  }

  @ParameterizedTest
  @CsvSource({"false, streams.broken", "true, streams.unread"})
  void anErrorClosesTheStream(boolean answered, String counter) {
    FakeSocket remote = request(PING);
    if (answered) {
      inbound.reply(1, ACK);
    }
    remote.fail();
    assertTrue(remote.closed);
    assertEquals(1, counters.get(counter));
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void aReplySurvivesTheEndOfTheInput() {
    FakeSocket remote = request(PING);
    inbound.reply(1, ACK);
    assertEquals(Map.of(ChannelOption.ALLOW_HALF_CLOSURE, true), remote.options);
  }

  @Test
  void aKeptStreamIsCountedAndReportsItsEndAfterAnError() {
    FakeSocket remote = request(PING);
    inbound.keep(1, ACK);
    assertEquals(1, counters.get("streams.replied.ack"));
    assertEquals(remote.take().length, counters.get("streams.bytes.out"));
    remote.fail();
    remote.close();
    assertEquals(List.of("request 1", "ended 1"), events);
  }

  @Test
  void aRequestAfterTheDeadlineIsIgnored() {
    FakeSocket remote = accept("127.0.0.1");
    loop.timers.fire();
    remote.send(CODEC.sealRequest(PING));
    assertEquals(List.of(), events);
  }

  @Test
  void allStreamsTogetherHoldAtMost64Mebibytes() {
    FakeSocket large = request(PING);
    byte[] ping = CODEC.sealRequest(PING);
    byte[] chunk = new byte[64 * 1024];
    for (int i = 1; i < 1_024; i++) {
      large.send(chunk);
    }
    large.send(new byte[chunk.length - 2 * ping.length]);
    assertFalse(request(PING).closed);
    assertTrue(request(PING).closed);
    large.close();
    assertFalse(request(PING).closed);
    assertEquals(List.of("request 1", "request 2", "request 4"), events);
  }

  @Test
  void anotherLabelIsCountedAsForeignTraffic() {
    accept("127.0.0.1")
        .send(new StreamCodec(WireOptions.PLAIN.withLabel("other")).sealRequest(PING));
    assertEquals(1, counters.get("drops.wrong-label"));
    assertEquals(1, counters.get("foreign.label"));
  }

  @Test
  void aDroppedMemberIsCounted() {
    request(namelessMember());
    assertEquals(1, counters.get("drops.no-name"));
    assertEquals(List.of("request 1"), events);
  }

  @Test
  void aLinkTakesNoPlaceAndClosesWithTheStreams() {
    acceptLinks();
    FakeSocket remote = request(LinkHandshake.start(WireOptions.PLAIN, "b", "a").hello());
    assertEquals(0, inbound.open());
    assertFalse(remote.closed);
    inbound.close();
    assertTrue(remote.closed);
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void aTruncatedHelloGetsAnErrorReply() {
    acceptLinks();
    Bytes hello = LinkHandshake.start(WireOptions.PLAIN, "b", "a").helloBytes();
    assertArrayEquals(
        CODEC.sealReply(new ErrorReply("truncated")),
        request(new UserMessage(hello.slice(0, 12))).take());
  }

  private void acceptLinks() {
    inbound.upgrade(
        new InboundLinks(loop.vertx, "a", WireOptions.PLAIN, counters, (from, message) -> {}));
  }
}
