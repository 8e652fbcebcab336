package io.gossip.core.protocol.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.Watch;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Refusal;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The requests on inbound connections. */
class StreamServerTest {
  private static final long TOKEN = 9;
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;

  private void receive(GossipMessage request) {
    out.closed.clear();
    peer.rules.server().received(peer.now, TOKEN, Fixture.FIRST, request, out);
  }

  @Test
  void aUserMessageIsDeliveredWithoutAResponse() {
    Bytes text = Bytes.ofText("hello");
    receive(new UserMessage(text));
    assertEquals(List.of(text), out.delivered);
    assertEquals(List.of(TOKEN), out.closed);
    assertEquals(List.of(), out.replies);
  }

  @Test
  void onlyAPingWithTheLocalNameIsAnswered() {
    receive(new Ping(5, "self", Source.NONE, Announcement.NONE));
    receive(new Ping(6, "", Source.NONE, Announcement.NONE));
    Ack first = new Ack(5, Bytes.NIL, Announcement.PLAIN);
    assertEquals(List.of(first, new Ack(6, Bytes.NIL, Announcement.PLAIN)), out.replies);
    assertEquals(List.of(), out.closed);
    receive(new Ping(7, "another", Source.NONE, Announcement.NONE));
    assertEquals(2, out.replies.size());
    assertEquals(List.of(TOKEN), out.closed);
    assertEquals(List.of(Refusal.UNEXPECTED), out.refusals);
  }

  @Test
  void onlyAKnownPeerMayOpenAMonitoringConnection() {
    peer.ours("n", 1);
    receive(new Watch("n", 3));
    assertEquals(List.of(TOKEN), out.kept);
    assertEquals(List.of(), out.closed);
    receive(new Watch("nobody", 3));
    assertEquals(List.of(TOKEN), out.kept);
    assertEquals(List.of(TOKEN), out.closed);
  }

  @Test
  void datagramMessagesAreRejectedOnStreams() {
    peer.ours("n", 1);
    receive(new Suspect(3, "n", "x"));
    assertEquals(List.of(Refusal.UNEXPECTED), out.refusals);
    assertEquals(List.of(TOKEN), out.closed);
  }
}
