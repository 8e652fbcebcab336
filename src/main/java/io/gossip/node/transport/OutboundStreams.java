package io.gossip.node.transport;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.UserMessage;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.StreamReader;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.Kinds;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Streams that we open: connect, one request, its answer, all within one deadline. Each ends in
 * exactly one answer or failure, never before the call that opened it has returned; a user message
 * has no answer and ends in neither. Such messages wait for a connection in a {@link OneWayQueue}.
 */
public final class OutboundStreams {
  /** Streams at a time; more are refused at once, and the peer tries again later. */
  static final int MOST = 128;

  /** What a waiting message is assumed to cost beyond its payload. */
  private static final int MESSAGE_BYTES = 1_024;

  private final OneWayQueue<Stream> oneWay = new OneWayQueue<>(Stream::connect);
  private final Map<Long, Stream> streams = new HashMap<>();
  private final Vertx vertx;
  private final long timeoutMillis;
  private final PeerInputs inputs;
  private final StreamCodec codec;
  private final Counters counters;
  private final ForeignSources foreign;
  private final Kinds messagesOut;
  private final Kinds messagesIn;
  private final NetClient client;
  private long overflows;
  private Predicate<MemberAddress> doubtful = address -> false;

  public OutboundStreams(
      Vertx vertx,
      long timeoutMillis,
      PeerInputs inputs,
      StreamCodec codec,
      Counters counters,
      ForeignSources foreign) {
    this.vertx = vertx;
    this.timeoutMillis = timeoutMillis;
    this.inputs = inputs;
    this.codec = codec;
    this.counters = counters;
    this.foreign = foreign;
    messagesOut = new Kinds(counters, "streams.out.");
    messagesIn = new Kinds(counters, "streams.answers.");
    client =
        vertx.createNetClient(
            new NetClientOptions().setTcpNoDelay(true).setConnectTimeout((int) timeoutMillis));
  }

  /** Reports a refused connection to these addresses as broken, which is no evidence of a crash. */
  public void doubtRefusals(Predicate<MemberAddress> addresses) {
    doubtful = addresses;
  }

  private final class Stream {
    final long token;
    final MemberAddress to;
    final GossipMessage request;
    final StreamReader reader = codec.replyReader();
    final long deadline;
    NetSocket socket;

    Stream(long token, MemberAddress to, GossipMessage request) {
      this.token = token;
      this.to = to;
      this.request = request;
      deadline = vertx.setTimer(timeoutMillis, late -> fail(StreamFailure.TIMEOUT));
    }

    void connect() {
      messagesOut.add(request);
      client
          .connect(to.port(), to.host())
          .onComplete(
              this::connected, cause -> fail(why(to, cause), StreamFailureText.ofConnect(cause)));
    }

    void connected(NetSocket connected) {
      if (streams.get(token) != this) {
        connected.close(); // its time was over while it connected
        return;
      }
      socket = connected;
      socket.exceptionHandler(broken -> fail(StreamFailure.RESET));
      socket.closeHandler(closed -> closed());
      socket.handler(this::read);
      Buffer sealed = Buffer.buffer(codec.sealRequest(request));
      counters.add("streams.bytes.out", sealed.length());
      // A receiver closes after it has read a message, which paces the next ones. If the sender
      // closed first, a receiver without a free place would discard the message.
      if (unanswered() && !(request instanceof Notice || request instanceof UserMessage)) {
        socket.end(sealed);
      } else {
        socket.write(sealed);
      }
    }

    /** Whether it is done once it is sent. */
    private boolean unanswered() {
      return !request.answered();
    }

    private void closed() {
      if (unanswered()) {
        forget();
      } else {
        fail(StreamFailure.RESET);
      }
    }

    void read(Buffer chunk) {
      counters.add("streams.bytes.in", chunk.length());
      try {
        reader.feed(chunk.getBytes()).ifPresent(this::answered);
      } catch (DecodeException e) {
        counters.add("drops", e.reason().text());
        foreign.dropped(e.reason(), to);
        fail(StreamFailure.RESET, StreamFailureText.ofResponse(e.reason()));
      }
    }

    void answered(GossipMessage answer) {
      if (forget()) {
        reader.drops().forEach((reason, n) -> counters.add("drops", reason.text(), n));
        messagesIn.add(answer);
        HardClose.of(socket);
        inputs.streamAnswered(token, answer);
      }
    }

    void fail(StreamFailure why) {
      fail(why, "");
    }

    void fail(StreamFailure why, String detail) {
      if (forget()) {
        counters.add("streams.failed", why.text());
        if (socket != null) {
          HardClose.of(socket);
        }
        if (!unanswered()) {
          inputs.streamFailed(token, why, detail);
        }
      }
    }

    private boolean forget() {
      vertx.cancelTimer(deadline);
      boolean removed = streams.remove(token, this);
      if (removed && unanswered()) {
        oneWay.remove(to, this);
      }
      return removed;
    }
  }

  public int open() {
    return streams.size() - oneWay.waiting();
  }

  /** The number of messages that have been discarded because their queue was full. */
  public long overflows() {
    return overflows;
  }

  public void open(long token, MemberAddress to, GossipMessage request) {
    if (!to.dialable() || (request.answered() && open() >= MOST)) {
      decline(token, to, request);
    } else if (request.answered()) {
      register(token, to, request).connect();
    } else if (oneWay.hasRoom(to, size(request))) {
      oneWay.add(to, register(token, to, request), size(request));
    } else {
      overflows++;
      counters.add("streams.overflowed");
    }
  }

  private Stream register(long token, MemberAddress to, GossipMessage request) {
    Stream stream = new Stream(token, to, request);
    streams.put(token, stream);
    return stream;
  }

  private static int size(GossipMessage message) {
    if (message instanceof Notice notice) {
      return MESSAGE_BYTES + notice.payload().length();
    }
    return MESSAGE_BYTES + (message instanceof UserMessage user ? user.payload().length() : 0);
  }

  /** Fails a stream without connecting, after the current input has ended. */
  public void decline(long token, MemberAddress to, GossipMessage request) {
    Stream stream = register(token, to, request);
    vertx.runOnContext(later -> stream.fail(StreamFailure.RESET, StreamFailureText.DECLINED));
  }

  /** Closes all; none of them reports its end. */
  public void close() {
    oneWay.clear();
    for (Stream stream : streams.values().toArray(Stream[]::new)) {
      stream.forget();
    }
    client.close();
  }

  /** A timeout to connect is a {@link ConnectException} too, so it is asked for first. */
  private StreamFailure why(MemberAddress to, Throwable problem) {
    if (problem instanceof ConnectTimeoutException) {
      return StreamFailure.TIMEOUT;
    }
    return problem instanceof ConnectException && !doubtful.test(to)
        ? StreamFailure.REFUSED
        : StreamFailure.RESET;
  }
}
