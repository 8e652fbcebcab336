package io.gossip.node.transport;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.CallAsked;
import io.gossip.core.message.Announcement.Called;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.member.Bytes;
import io.gossip.member.internal.QuorumStatus;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Answers whoever asks over TCP whether this peer can connect to it. Only the host that the stream
 * comes from is called, which no forged address can choose, and few at a time. Nothing is sent over
 * that connection.
 */
final class CallBack {
  /** Calls at a time; a ping beyond is answered as if it had not asked. */
  static final int MOST = 4;

  private static final int PATIENCE_MILLIS = 1_500;

  private final Vertx vertx;
  private final BiConsumer<Long, GossipMessage> reply;
  private final Supplier<QuorumStatus> quorum;
  private int calling;

  /**
   * @param reply answers the stream of a token
   */
  CallBack(Vertx vertx, BiConsumer<Long, GossipMessage> reply, Supplier<QuorumStatus> quorum) {
    this.vertx = vertx;
    this.reply = reply;
    this.quorum = quorum;
  }

  /** True if the request is such a question: then it will be answered here. */
  boolean takes(long token, String host, GossipMessage request) {
    if (!(request instanceof Ping ping) || !ping.node().isEmpty() || calling >= MOST) {
      return false;
    }
    CallAsked asked = ping.announcement().field(CallAsked.class);
    if (asked == null || asked.port() == 0) {
      return false;
    }
    calling++;
    NetClient client =
        vertx.createNetClient(new NetClientOptions().setConnectTimeout(PATIENCE_MILLIS));
    client
        .connect(asked.port(), host)
        .onComplete(
            called -> {
              calling--;
              client.close();
              Called answer = new Called(System.currentTimeMillis(), called.succeeded());
              reply.accept(token, new Ack(ping.seqNo(), Bytes.NIL, withQuorum(answer)));
            });
    return true;
  }

  private Announcement withQuorum(Called answer) {
    QuorumStatus status = quorum.get();
    return status == QuorumStatus.UNKNOWN
        ? Announcement.of(answer)
        : Announcement.of(
            answer,
            new Announcement.Quorum(
                status == QuorumStatus.AVAILABLE, status == QuorumStatus.CONFLICT));
  }
}
