package io.gossip.node.transport;

import io.gossip.member.Bytes;
import io.gossip.node.stats.Counters;
import io.gossip.wire.DecodeException;
import io.gossip.wire.LinkFrames;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** Either end of an open request link. The messages of one event loop turn share a frame. */
@NullMarked
final class CallSocket {
  /** The receiver can start on one frame while the next is being written. */
  private static final int FULL_FRAME_BYTES = 64 * 1024;

  private final List<Bytes> batch = new ArrayList<>();
  private final Context context;
  private final NetSocket socket;
  private final LinkFrames out;
  private final LinkFrames in;
  private final Counters.Count bytesOut;
  private final Counters.Count bytesIn;
  private final IntConsumer unwritten;
  private int batchBytes;
  private long totalBytes;
  private boolean flushScheduled;
  private boolean closed;

  /**
   * Wraps a socket whose handshake is complete.
   *
   * @param unwritten receives each change in the number of bytes that wait for the kernel
   */
  CallSocket(
      Context context,
      NetSocket socket,
      LinkFrames out,
      LinkFrames in,
      Counters counters,
      IntConsumer unwritten) {
    this.context = context;
    this.socket = socket;
    this.out = out;
    this.in = in;
    this.unwritten = unwritten;
    bytesOut = counters.count("streams.bytes.out");
    bytesIn = counters.count("streams.bytes.in");
  }

  void send(CallMessage message) {
    if (closed) {
      return;
    }
    Bytes encoded = message.encode();
    int size = LinkFrames.size(encoded);
    if (batchBytes + size > FULL_FRAME_BYTES) {
      flush();
    }
    batch.add(encoded);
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
    if (batch.isEmpty()) {
      return;
    }
    byte[] frame = out.encode(batch);
    int size = frame.length;
    batch.clear();
    batchBytes = 0;
    totalBytes += size;
    bytesOut.add(size);
    unwritten.accept(size);
    socket.write(FrameBuffers.wrap(frame)).onComplete(written -> unwritten.accept(-size));
  }

  /** Returns the messages that these bytes complete. */
  List<CallMessage> read(Buffer chunk) throws DecodeException {
    totalBytes += chunk.length();
    bytesIn.add(chunk.length());
    List<CallMessage> messages = new ArrayList<>();
    for (Bytes message : in.decode(FrameBuffers.unwrap(chunk))) {
      messages.add(CallMessage.decode(message));
    }
    return messages;
  }

  /** The bytes of an incomplete incoming frame. */
  int buffered() {
    return in.buffered();
  }

  /** The bytes sent and received so far. */
  long totalBytes() {
    return totalBytes;
  }

  /** Writes what the kernel accepts immediately, and closes the connection. */
  void close() {
    if (!closed) {
      closed = true;
      flush();
      HardClose.of(socket);
    }
  }
}
