package io.gossip.remote.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.CallAsked;
import io.gossip.core.message.Announcement.Called;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.MemberAddress;
import io.gossip.node.LoopbackPeers;
import io.gossip.remote.RemoteOptions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer is asked to connect to whoever asks. */
@Timeout(60)
class CallBackTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void anOpenPortIsReachedAndTheClockIsTold() throws Exception {
    MemberAddress peer = LoopbackPeers.nodeOf(peers.start("a")).address();
    PeerProbe probe = PeerProbe.create(peers.vertx(), RemoteOptions.plain(10_000));
    CalledBack called = probe.callBack(peer, 0).await(20, TimeUnit.SECONDS);
    assertTrue(called.answered());
    assertTrue(called.reached());
    assertTrue(Math.abs(called.clockAheadMillis()) < 10_000, called.toString());
  }

  @Test
  void aClosedPortIsNotAndOneOfNobodyIsNotTried() throws Exception {
    MemberAddress peer = LoopbackPeers.nodeOf(peers.start("a")).address();
    int port = LoopbackPorts.next();
    assertFalse(ask(peer, "", port).field(Called.class).reached());
    assertNull(ask(peer, "", 0).field(Called.class), "no port at all");
    assertNull(ask(peer, "a", port).field(Called.class), "an ordinary ping by name");
    assertTrue(ask(peer, "", 0).announced());
  }

  private Announcement ask(MemberAddress peer, String name, int port) throws Exception {
    Ping ping = new Ping(7, name, Source.NONE, Announcement.of(new CallAsked(port)));
    StreamCall call = new StreamCall(peers.vertx(), RemoteOptions.plain(10_000), peer);
    Ack ack = (Ack) call.ask(ping).await(20, TimeUnit.SECONDS);
    assertEquals(7, ack.seqNo());
    return ack.announcement();
  }
}
