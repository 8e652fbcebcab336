package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.member.internal.QuorumStatus;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that the peer connect back to the host that sends them. */
class CallBackRequestsTest extends StreamFixture {
  private static final Ping REQUEST =
      new Ping(7, "", Source.NONE, Announcement.of(new Announcement.CallAsked(9000)));

  @Test
  void atMostFourAreServedAtATime() {
    for (int i = 0; i < 5; i++) {
      request(REQUEST);
    }
    assertEquals(
        Collections.nCopies(4, "127.0.0.1:9000"),
        loop.dials.stream().map(FakeLoop.Dial::address).toList());
    loop.refuse();
    request(REQUEST);
    assertEquals(List.of("request 5"), events);
    assertEquals(4, loop.openClients);
  }

  @ParameterizedTest
  @CsvSource({"AVAILABLE, true, false", "CONFLICT, false, true"})
  void theResponseIncludesTheQuorumStatus(QuorumStatus status, boolean available, boolean conflict)
      throws Exception {
    quorum = status;
    FakeSocket remote = request(REQUEST);
    loop.connect();
    Ack ack = (Ack) CODEC.replyReader().feed(remote.take()).orElseThrow();
    assertEquals(
        new Announcement.Quorum(available, conflict),
        ack.announcement().field(Announcement.Quorum.class));
  }
}
