package io.gossip.node.transport;

import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.LinkFrames;
import io.gossip.core.wire.LinkHandshake;
import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Either end of a persistent connection between two peers. {@link LinkDialer} and {@link
 * LinkAcceptor} open it. The messages of one event loop turn share a frame.
 */
@NullMarked
final class Link {
  /** The dialing end closes a link that it has not used for this many ticks. */
  static final int IDLE_TICKS = 600;

  /** The receiver can start on one frame while the next is being written. */
  private static final int FULL_FRAME_BYTES = 64 * 1024;

  /** Stays well below the usage limit of an AES-GCM key. */
  private static final long MAX_BYTES_PER_KEY = 1L << 36;

  /** What happens on a link. Nothing is reported after {@link #close}. */
  interface Events {
    /** The handshake of the dialing end is complete. */
    default void opened() {}

    /** The link has stopped being {@link #congested}. */
    default void drained() {}

    /** Bytes have arrived, which complete these messages, if any. */
    default void received(List<Bytes> messages) throws DecodeException {}

    /** The receiver of a one-way link has read so many messages, modulo 256. */
    default void acknowledged(byte messages) {}

    /** A frame was passed to the socket. */
    default void written(int messages) {}

    /** The member has responded to the hello as to an ordinary ping. */
    default void unsupported() {
      failed("the member does not support this kind of link");
    }

    /** The link has ended. */
    void failed(String cause);
  }

  private final List<ByteSource> batch = new ArrayList<>();
  private final Context context;
  private final LinkHandshake handshake;
  private final Counters counters;
  private final Counters.Count bytesOut;
  private final Counters.Count bytesIn;
  private final IntConsumer unwritten;
  private final Events events;
  private @Nullable NetSocket socket;
  private @Nullable LinkFrames out;
  private @Nullable LinkFrames in;
  private int batchBytes;
  private long totalBytes;
  private boolean opened;
  private boolean flushScheduled;
  private boolean closed;

  /**
   * Creates a link without a socket.
   *
   * @param unwritten receives each change in the number of bytes that wait for the kernel
   */
  Link(
      Context context,
      LinkHandshake handshake,
      Counters counters,
      IntConsumer unwritten,
      Events events) {
    this.context = context;
    this.handshake = handshake;
    this.counters = counters;
    this.unwritten = unwritten;
    this.events = events;
    bytesOut = counters.count("streams.bytes.out");
    bytesIn = counters.count("streams.bytes.in");
  }

  void attach(NetSocket connected) {
    socket = connected;
    connected.exceptionHandler(cause -> fail(String.valueOf(cause.getMessage())));
    connected.closeHandler(end -> fail("closed by the member"));
    connected.drainHandler(drained -> events.drained());
  }

  /** Ends the handshake. A direction without frames carries acknowledgements. */
  void open(NetSocket attached, @Nullable LinkFrames outgoing, @Nullable LinkFrames incoming) {
    out = outgoing;
    in = incoming;
    opened = true;
    attached.handler(this::read);
  }

  private void read(Buffer chunk) {
    totalBytes += chunk.length();
    bytesIn.add(chunk.length());
    if (closed || chunk.length() == 0) {
      return;
    }
    try {
      if (in == null) {
        events.acknowledged(chunk.getByte(chunk.length() - 1));
      } else if (handshake.mayReceive()) {
        events.received(in.decode(unwrap(chunk)));
      } else {
        fail("its encryption key was removed");
      }
    } catch (DecodeException e) {
      undecodable(e);
    }
  }

  /** Avoids a copy. Vert.x allocates a new array for each chunk that a socket reads. */
  private static byte[] unwrap(Buffer chunk) {
    ByteBuf bytes = ((BufferInternal) chunk).getByteBuf();
    boolean whole = bytes.hasArray() && bytes.array().length == bytes.readableBytes();
    return whole ? bytes.array() : chunk.getBytes();
  }

  /** Queues a message, which is written at the end of this turn of the event loop. */
  void send(ByteSource message) {
    if (closed) {
      return;
    }
    int size = LinkFrames.size(message);
    if (batchBytes + size > FULL_FRAME_BYTES) {
      flush();
    }
    batch.add(message);
    batchBytes += size;
    if (!flushScheduled) {
      flushScheduled = true;
      context.runOnContext(
          endOfTurn -> {
            flushScheduled = false;
            flush();
          });
    }
  }

  private void flush() {
    if (out != null && !batch.isEmpty()) {
      byte[] frame = out.encode(batch);
      events.written(batch.size());
      batch.clear();
      batchBytes = 0;
      write(frame);
    }
  }

  /** Writes bytes outside any frame. The caller must not modify the array afterwards. */
  void write(byte[] bytes) {
    if (socket != null) {
      int size = bytes.length;
      totalBytes += size;
      bytesOut.add(size);
      unwritten.accept(size);
      socket
          .write(BufferInternal.buffer(Unpooled.wrappedBuffer(bytes)))
          .onComplete(written -> unwritten.accept(-size));
    }
  }

  /** Whether the handshake was completed. The link may have closed since. */
  boolean opened() {
    return opened;
  }

  boolean closed() {
    return closed;
  }

  /** Whether the other end does not keep up. */
  boolean congested() {
    return socket != null && socket.writeQueueFull();
  }

  /** Whether the link has to be replaced because of its key. */
  boolean outdated() {
    return !handshake.maySend() || totalBytes > MAX_BYTES_PER_KEY;
  }

  /** The bytes of an incomplete incoming frame. */
  int buffered() {
    return in == null ? 0 : in.buffered();
  }

  void undecodable(DecodeException problem) {
    counters.add("drops", problem.reason().text());
    fail("invalid response: " + problem.reason().text());
  }

  void fail(String cause) {
    if (!closed) {
      abandon();
      events.failed(cause);
    }
  }

  /** Writes what the kernel accepts immediately, and closes the connection. */
  void close() {
    if (!closed) {
      flush();
      closed = true;
      if (socket != null) {
        HardClose.of(socket);
      }
    }
  }

  /** Closes the connection without writing the messages of this turn. */
  void abandon() {
    batch.clear();
    close();
  }

  /** Also discards what the kernel would deliver after an outage. */
  void reset() {
    if (!closed && socket != null) {
      Channel channel = ((NetSocketInternal) socket).channelHandlerContext().channel();
      if (channel.isOpen()) {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
      }
    }
    abandon();
  }
}
