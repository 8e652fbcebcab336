package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.DropReason;
import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * A message on a request link.
 *
 * @param id the number of the request, which increases on each link
 * @param number the timeout of a request in milliseconds, or the code of a failure
 * @param endpoint empty except in a request
 * @param body the payload, or the text of a failure
 */
@NullMarked
record CallMessage(Type type, long id, int number, String endpoint, Bytes body) {
  static final int MAX_ENDPOINT_BYTES = 255;
  static final int MAX_FAILURE_CHARS = 4_000;

  /** Acknowledges bytes. It is a response to no request, which callers of every release accept. */
  static final CallMessage PROGRESS = signal(Type.RESPONSE, 0);

  private static final int HEADER = 1 + Long.BYTES + Integer.BYTES + 1;
  private static final Type[] TYPES = Type.values();

  enum Type {
    REQUEST(0),
    RESPONSE(1),
    FAILURE(2),
    NOT_DELIVERED(3),
    PING(4),
    /** Sent once everything before the ping has been dispatched. It has the ping's ID. */
    PONG(5),
    /** The receiver dispatches no request with a higher ID. */
    CLOSING(6);

    private final byte code;

    Type(int code) {
      this.code = (byte) code;
    }
  }

  static CallMessage signal(Type type, long id) {
    return new CallMessage(type, id, 0, "", Bytes.EMPTY);
  }

  static CallMessage response(long id, Bytes payload) {
    return new CallMessage(Type.RESPONSE, id, 0, "", payload);
  }

  static CallMessage failure(long id, Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    String text = String.valueOf(failure.getMessage());
    return new CallMessage(
        cause instanceof NotDeliveredException ? Type.NOT_DELIVERED : Type.FAILURE,
        id,
        failure.failureCode(),
        "",
        Bytes.ofText(text.substring(0, Math.min(text.length(), MAX_FAILURE_CHARS))));
  }

  ReplyException toFailure() {
    return type == Type.NOT_DELIVERED
        ? new NotDeliveredException(number, body.text())
        : new ReplyException(ReplyFailure.RECIPIENT_FAILURE, number, body.text());
  }

  /** The body is copied only once, into the frame. */
  ByteSource encode() {
    Bytes name = Bytes.ofText(endpoint);
    return new ByteSource() {
      @Override
      public int length() {
        return HEADER + name.length() + body.length();
      }

      @Override
      public void copyTo(byte[] target, int offset) {
        ByteBuffer header = ByteBuffer.wrap(target, offset, HEADER);
        header.put(type.code).putLong(id).putInt(number).put((byte) name.length());
        name.copyTo(target, offset + HEADER);
        body.copyTo(target, offset + HEADER + name.length());
      }
    };
  }

  static CallMessage decode(Bytes message) throws DecodeException {
    int bodyStart = message.length() < HEADER ? HEADER : HEADER + message.at(HEADER - 1);
    if (message.length() < bodyStart) {
      throw new DecodeException(DropReason.TRUNCATED);
    }
    ByteBuffer header = ByteBuffer.wrap(message.slice(0, HEADER).toArray());
    return new CallMessage(
        type(header.get()),
        header.getLong(),
        header.getInt(),
        message.slice(HEADER, bodyStart - HEADER).text(),
        message.slice(bodyStart, message.length() - bodyStart));
  }

  private static Type type(byte code) throws DecodeException {
    for (Type type : TYPES) {
      if (type.code == code) {
        return type;
      }
    }
    throw new DecodeException(DropReason.UNKNOWN_TYPE);
  }
}
