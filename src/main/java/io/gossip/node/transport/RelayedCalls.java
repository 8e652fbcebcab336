package io.gossip.node.transport;

import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The endpoint that passes a call on to its target, and that unwraps it there. */
@NullMarked
final class RelayedCalls implements MemberCalls.Endpoint {
  static final String ENDPOINT = "gossip.relay";

  private static final byte FORWARD = 1;
  private static final byte DELIVER = 2;

  private final MemberCalls calls;
  private final Map<String, MemberCalls.Endpoint> handlers;

  RelayedCalls(MemberCalls calls, Map<String, MemberCalls.Endpoint> handlers) {
    this.calls = calls;
    this.handlers = handlers;
  }

  /** Returns the call that asks its receiver to call a member. */
  static Bytes forward(String member, String endpoint, Bytes payload) {
    return new Envelope(FORWARD, member, endpoint, payload).encode();
  }

  @Override
  public Future<Bytes> handle(String from, Bytes payload, long timeoutMillis) {
    Envelope call = Envelope.decode(payload);
    if (call.step == FORWARD) {
      Bytes onward = new Envelope(DELIVER, from, call.endpoint, call.payload).encode();
      return calls.call(call.member, ENDPOINT, onward, timeoutMillis);
    }
    // A relayed call is not relayed again, so none can circle.
    MemberCalls.Endpoint handler =
        call.endpoint.equals(ENDPOINT) ? null : handlers.get(call.endpoint);
    return handler == null
        ? Future.failedFuture(
            new NotDeliveredException(
                FailureCode.NOT_STARTED, "the member has no endpoint " + call.endpoint))
        : handler.handle(call.member, call.payload, timeoutMillis);
  }

  /**
   * A relayed call.
   *
   * @param member the target on the way to the relay, and the caller on the way from it
   */
  private record Envelope(byte step, String member, String endpoint, Bytes payload) {
    Bytes encode() {
      Buffer out = Buffer.buffer().appendByte(step);
      for (String text : new String[] {member, endpoint}) {
        byte[] bytes = Bytes.ofText(text).toArray();
        out.appendInt(bytes.length).appendBytes(bytes);
      }
      return Bytes.wrap(out.appendBytes(payload.toArray()).getBytes());
    }

    static Envelope decode(Bytes bytes) {
      Buffer in = Buffer.buffer(bytes.toArray());
      int memberEnd = endOfText(in, 1);
      int endpointEnd = endOfText(in, memberEnd);
      byte step = in.getByte(0);
      if (step != FORWARD && step != DELIVER) {
        throw new IllegalArgumentException("step must be 1 or 2, was " + step);
      }
      return new Envelope(
          step,
          in.getString(1 + Integer.BYTES, memberEnd),
          in.getString(memberEnd + Integer.BYTES, endpointEnd),
          bytes.slice(endpointEnd, bytes.length() - endpointEnd));
    }

    private static int endOfText(Buffer in, int start) {
      int rest = in.length() - start - Integer.BYTES;
      int length = rest < 0 ? -1 : in.getInt(start);
      if (length < 0 || length > rest) {
        throw new IllegalArgumentException(
            "a relayed call must name a member and an endpoint, was " + in.length() + " bytes");
      }
      return start + Integer.BYTES + length;
    }
  }
}
