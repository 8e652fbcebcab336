package io.gossip.node.transport;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.CallAsked;
import io.gossip.core.message.Announcement.Called;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.StreamCodec;
import io.gossip.member.MemberAddress;
import io.gossip.remote.internal.StreamRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Sends the requests of an {@link AddressTrial}. None of them names this peer, so they do not join
 * it to any cluster. Serf, memberlist and all releases relay the pings and list their members.
 */
@NullMarked
final class TrialRequests implements AddressTrial.Network {
  private static final int LIST_MILLIS = 2_000;
  private static final int CONNECTION_MILLIS = 1_000;

  record Request(MemberAddress member, MemberAddress target) {}

  private final Vertx vertx;
  private final PacketDoor packets;
  private final StreamCodec streams;
  private final MemberAddress advertised;
  private final MessageCodec encoder = new MessageCodec();

  /** A relayed ping carries the name that was requested, which is this and an index. */
  private final String prefix;

  private final List<Request> requests = new ArrayList<>();

  TrialRequests(
      Vertx vertx,
      PacketDoor packets,
      StreamCodec streams,
      MemberAddress advertised,
      String prefix) {
    this.vertx = vertx;
    this.packets = packets;
    this.streams = streams;
    this.advertised = advertised;
    this.prefix = prefix;
  }

  @Override
  public void requestPing(MemberAddress member, MemberAddress target) {
    Request request = new Request(member, target);
    if (!requests.contains(request)) {
      requests.add(request);
    }
    String name = prefix + requests.indexOf(request);
    IndirectPing ping = new IndirectPing(0, target, name, false, Source.NONE);
    packets.send(member, List.of(encoder.encode(ping)), false);
  }

  /** Passes on the request that has led to this ping, if any. */
  void match(Ping ping, Consumer<Request> found) {
    for (int i = 0; i < requests.size(); i++) {
      if (ping.node().equals(prefix + i)) {
        found.accept(requests.get(i));
        return;
      }
    }
  }

  @Override
  public void list(MemberAddress member, Consumer<List<MemberAddress>> listed) {
    exchange(new NetClientOptions(), member, PushPull.about(""), LIST_MILLIS)
        .onSuccess(
            response -> {
              if (response instanceof PushPull list) {
                listed.accept(
                    list.nodes().stream()
                        .filter(node -> node.state() == NodeState.ALIVE)
                        .map(NodeState::address)
                        .filter(MemberAddress::dialable)
                        .toList());
              }
            });
  }

  /** A member connects only to the host that asks, so the request comes from that address. */
  @Override
  public void requestConnection(MemberAddress member, Consumer<Boolean> reached) {
    Ping request = new Ping(0, "", Source.NONE, Announcement.of(new CallAsked(advertised.port())));
    NetClientOptions options = new NetClientOptions().setLocalAddress(advertised.host());
    exchange(options, member, request, CONNECTION_MILLIS)
        .map(response -> response instanceof Ack ack && connected(ack))
        .otherwise(false)
        .onSuccess(reached::accept);
  }

  private static boolean connected(Ack ack) {
    Called called = ack.announcement().field(Called.class);
    return called != null && called.reached();
  }

  private Future<GossipMessage> exchange(
      NetClientOptions options, MemberAddress to, GossipMessage request, int millis) {
    NetClient client = vertx.createNetClient(options.setConnectTimeout(millis));
    return client
        .connect(to.port(), to.host())
        .compose(socket -> StreamRequest.send(socket, streams, request))
        .timeout(millis, TimeUnit.MILLISECONDS)
        .andThen(ended -> client.close());
  }
}
