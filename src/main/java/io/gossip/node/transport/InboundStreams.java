package io.gossip.node.transport;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.StreamReader;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.ForeignSources;
import io.gossip.node.stats.Kinds;
import io.netty.channel.ChannelOption;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Streams that others open: one request each, answered and closed by us, all within one deadline,
 * whatever drips in or out meanwhile. Their number, the number from one host and the bytes that all
 * together may hold are bounded; a stream keeps its place until its socket is closed, and who finds
 * none waits in a {@link StreamQueue}.
 */
public final class InboundStreams {
  /** Streams at a time, as in memberlist. */
  static final int MOST = 128;

  /** From one host: none may take more than half of all places. */
  static final int MOST_OF_ONE_HOST = MOST / 2;

  /** Streams that may wait for a place: a whole rack that starts at once. */
  static final int MOST_WAITING = 1_024;

  /** Bytes of requests and replies that all streams together may hold. */
  static final long MOST_BYTES = 64 * 1024 * 1024;

  /** Who answers what is asked. */
  public interface Answerer {
    /** Whether there is anybody yet. */
    boolean attached();

    /** A request that is to be answered with {@link #reply} or {@link #close(long)}. */
    void streamReceived(long token, MemberAddress from, GossipMessage request);

    /** A stream that was kept has ended without our doing. */
    void watcherEnded(long token);
  }

  /** Takes over the connections that open with certain requests. */
  public interface Upgrade {
    /** Returns whether it now owns the socket and its handlers. */
    boolean takes(NetSocket socket, GossipMessage request) throws DecodeException;

    void close();
  }

  private final Map<Long, Stream> streams = new HashMap<>();
  private final Map<String, Integer> perHost = new HashMap<>();
  private final StreamQueue queue;
  private final Vertx vertx;
  private final long timeoutMillis;
  private final Answerer answerer;
  private final StreamCodec codec;
  private final Counters counters;
  private final ForeignSources foreign;
  private final Kinds messagesIn;
  private final Kinds messagesOut;
  private final CallBack calls;
  private final List<Upgrade> upgrades = new ArrayList<>();
  private long lastToken;
  private long bytes;
  private boolean closed;

  public InboundStreams(
      Vertx vertx,
      long timeoutMillis,
      Answerer answerer,
      StreamCodec codec,
      Counters counters,
      ForeignSources foreign,
      Supplier<QuorumStatus> quorum) {
    this.vertx = vertx;
    this.timeoutMillis = timeoutMillis;
    this.answerer = answerer;
    this.codec = codec;
    this.counters = counters;
    this.foreign = foreign;
    queue = new StreamQueue(MOST_WAITING, () -> counters.add("streams.gone"));
    calls = new CallBack(vertx, this::reply, quorum);
    messagesIn = new Kinds(counters, "streams.in.");
    messagesOut = new Kinds(counters, "streams.replied.");
  }

  private final class Stream {
    final long token = ++lastToken;
    final NetSocket socket;
    final String host;
    final StreamReader reader = codec.requestReader();
    final long deadline;
    boolean answered;
    boolean kept;
    boolean ended;
    long held;

    Stream(NetSocket socket) {
      this.socket = socket;
      host = socket.remoteAddress().hostAddress();
      deadline = vertx.setTimer(timeoutMillis, late -> expired());
    }

    void read(Buffer chunk) {
      counters.add("streams.bytes.in", chunk.length());
      if (answered || !holds(chunk.length())) {
        return; // what follows the request is only drained
      }
      try {
        reader.feed(chunk.getBytes()).ifPresent(this::requested);
      } catch (DecodeException e) {
        undecodable(e);
      }
    }

    /** Makes room for so many bytes, or ends the stream. */
    boolean holds(int size) {
      if (ended) {
        return false;
      }
      if (bytes + size > MOST_BYTES) {
        end("streams.over-budget");
        return false;
      }
      held += size;
      bytes += size;
      return true;
    }

    void requested(GossipMessage request) {
      try {
        for (Upgrade upgrade : upgrades) {
          if (upgrade.takes(socket, request)) {
            forget(this);
            return;
          }
        }
      } catch (DecodeException e) {
        undecodable(e);
        return;
      }
      messagesIn.add(request);
      reader.drops().forEach((reason, n) -> counters.add("drops", reason.text(), n));
      if (!calls.takes(token, host, request)) {
        answerer.streamReceived(token, PacketDoor.address(socket.remoteAddress()), request);
      }
    }

    void undecodable(DecodeException problem) {
      counters.add("drops", problem.reason().text());
      foreign.dropped(problem.reason(), PacketDoor.address(socket.remoteAddress()));
      if (problem.reason().answered()) {
        reply(token, new ErrorReply(problem.reason().text()));
      } else {
        end("streams.unreadable");
      }
    }

    void answer(GossipMessage answer) {
      byte[] sealed = codec.sealReply(answer);
      answered = true;
      if (holds(sealed.length)) {
        messagesOut.add(answer);
        counters.add("streams.bytes.out", sealed.length);
        heedNoEnd();
        socket.end(Buffer.buffer(sealed));
      }
    }

    /** Who has stopped sending still reads: Netty would close, and a large reply would be cut. */
    private void heedNoEnd() {
      ((NetSocketInternal) socket)
          .channelHandlerContext()
          .channel()
          .config()
          .setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    /** Answers and stays open: from now on only its end says anything. */
    void keep(GossipMessage answer) {
      byte[] sealed = codec.sealReply(answer);
      answered = true;
      kept = true;
      vertx.cancelTimer(deadline);
      messagesOut.add(answer);
      counters.add("streams.bytes.out", sealed.length);
      socket.write(Buffer.buffer(sealed));
    }

    void expired() {
      end(answered ? "streams.unread" : "streams.timeout");
    }

    void end(String counter) {
      if (!ended) {
        ended = true;
        counters.add(counter);
        HardClose.of(socket);
      }
    }

    void broken() {
      if (!kept) {
        end(answered ? "streams.unread" : "streams.broken");
      }
    }

    void closed() {
      if (kept && !ended) {
        answerer.watcherEnded(token);
      }
      if (!ended && !answered) {
        counters.add("streams.gone");
      }
      forget(this);
    }
  }

  /** Offers every later request to the upgrade first, and closes it with the streams. */
  public void upgrade(Upgrade first) {
    upgrades.add(first);
  }

  public int open() {
    return streams.size();
  }

  public void accept(NetSocket socket) {
    String host = socket.remoteAddress().hostAddress();
    if (closed) {
      turnAway(socket);
    } else if (place(host)) {
      open(socket, host);
    } else {
      counters.add("streams.waited");
      NetSocket surplus = queue.add(host, socket);
      if (surplus != null) {
        turnAway(surplus);
      }
      if (!answerer.attached() && surplus != socket) {
        closeUnlessAttachedInTime(socket);
      }
    }
  }

  /** Loading the saved state can take minutes, and by then the sender has given up. */
  private void closeUnlessAttachedInTime(NetSocket socket) {
    vertx.setTimer(
        timeoutMillis,
        late -> {
          if (!closed && !answerer.attached()) {
            turnAway(socket);
          }
        });
  }

  /** Opens the waiting streams that have a place, including those accepted during startup. */
  public void serveWaiting() {
    for (NetSocket next = queue.next(this::place); next != null; next = queue.next(this::place)) {
      open(next, next.remoteAddress().hostAddress());
      next.resume();
    }
  }

  private boolean place(String host) {
    return answerer.attached()
        && streams.size() < MOST
        && perHost.getOrDefault(host, 0) < MOST_OF_ONE_HOST;
  }

  private void turnAway(NetSocket socket) {
    counters.add("streams.turned-away");
    socket.close();
  }

  private void open(NetSocket socket, String host) {
    Stream stream = new Stream(socket);
    streams.put(stream.token, stream);
    perHost.merge(host, 1, Integer::sum);
    socket.exceptionHandler(broken -> stream.broken());
    socket.closeHandler(ended -> stream.closed());
    socket.handler(stream::read);
  }

  /** Answers and closes; without effect on a stream that is gone. */
  public void reply(long token, GossipMessage answer) {
    Stream stream = streams.get(token);
    if (stream != null && !stream.answered && !stream.ended) {
      stream.answer(answer);
    }
  }

  /** Answers and keeps the stream open; without effect on one that is gone. */
  public void keep(long token, GossipMessage answer) {
    Stream stream = streams.get(token);
    if (stream != null && !stream.answered && !stream.ended) {
      stream.keep(answer);
    }
  }

  /** Closes without an answer, or what was kept. */
  public void close(long token) {
    Stream stream = streams.get(token);
    if (stream != null && (!stream.answered || stream.kept)) {
      stream.end(stream.kept ? "streams.watch.closed" : "streams.unanswered");
    }
  }

  /** Closes all. */
  public void close() {
    closed = true;
    queue.close();
    upgrades.forEach(Upgrade::close);
    for (Stream stream : streams.values().toArray(Stream[]::new)) {
      stream.end("streams.stopped");
    }
  }

  private void forget(Stream stream) {
    streams.remove(stream.token);
    vertx.cancelTimer(stream.deadline);
    bytes -= stream.held;
    perHost.computeIfPresent(stream.host, (host, open) -> open > 1 ? open - 1 : null);
    serveWaiting();
  }
}
