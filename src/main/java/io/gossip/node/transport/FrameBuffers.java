package io.gossip.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import org.jspecify.annotations.NullMarked;

/** Passes frames to and from a socket without the copies that the API of {@link Buffer} makes. */
@NullMarked
final class FrameBuffers {
  private FrameBuffers() {}

  /** The caller must not modify the array afterwards. */
  static Buffer wrap(byte[] frame) {
    return BufferInternal.buffer(Unpooled.wrappedBuffer(frame));
  }

  /** The content of a chunk that a socket has read. Vert.x allocates a new array for each. */
  static byte[] unwrap(Buffer chunk) {
    ByteBuf bytes = ((BufferInternal) chunk).getByteBuf();
    boolean whole = bytes.hasArray() && bytes.array().length == bytes.readableBytes();
    return whole ? bytes.array() : chunk.getBytes();
  }
}
