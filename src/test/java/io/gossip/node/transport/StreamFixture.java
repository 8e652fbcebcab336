package io.gossip.node.transport;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.MonotonicClock;
import java.util.ArrayList;
import java.util.List;

/** Inbound streams on a {@link FakeLoop}, with a record of what reaches the peer. */
abstract class StreamFixture implements InboundStreams.Answerer {
  static final StreamCodec CODEC = new StreamCodec(WireOptions.PLAIN);
  static final Ping PING = new Ping(7, "a", Source.NONE, Announcement.NONE);
  static final Ack ACK = new Ack(7, Bytes.NIL, Announcement.NONE);

  final FakeLoop loop = new FakeLoop();
  final Counters counters = new Counters();
  final ForeignSources foreign =
      new ForeignSources(new MonotonicClock(), counters, "", traffic -> {});
  final List<String> events = new ArrayList<>();
  QuorumStatus quorum = QuorumStatus.UNKNOWN;
  boolean started = true;
  final InboundStreams inbound =
      new InboundStreams(loop.vertx, 5_000, this, CODEC, counters, foreign, () -> quorum);

  FakeSocket accept(String host) {
    FakeSocket remote = new FakeSocket(loop, host);
    inbound.accept(remote.socket);
    return remote;
  }

  FakeSocket request(GossipMessage request) {
    FakeSocket remote = accept("127.0.0.1");
    remote.send(CODEC.sealRequest(request));
    return remote;
  }

  /** A state exchange whose only member is dropped by the receiver. */
  static PushPull namelessMember() {
    return new PushPull(
        false,
        List.of(
            new NodeState(
                "",
                MemberAddress.parse("127.0.0.1:7947"),
                Bytes.EMPTY,
                1,
                NodeState.ALIVE,
                Bytes.EMPTY,
                Announcement.NONE)),
        Bytes.EMPTY);
  }

  @Override
  public boolean attached() {
    return started;
  }

  @Override
  public void streamReceived(long token, MemberAddress from, GossipMessage request) {
    events.add("request " + token);
  }

  @Override
  public void watcherEnded(long token) {
    events.add("ended " + token);
  }
}
