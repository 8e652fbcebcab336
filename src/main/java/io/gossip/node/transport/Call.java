package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A call that this member has made. It ends once, and knows whether it can have been delivered. */
@NullMarked
final class Call implements Comparable<Call> {
  /** Receives the result of a call. */
  interface Listener {
    void ended(Call call, @Nullable Bytes response, @Nullable Throwable failure);
  }

  private final long id;
  private final String endpoint;
  private final long deadlineNanos;
  private final long timeoutMillis;
  private final Listener listener;
  private Bytes payload;
  private Runnable release = () -> {};
  private boolean sent;
  private boolean ended;

  Call(long id, String endpoint, Bytes payload, long timeoutMillis, Listener listener) {
    this.id = id;
    this.endpoint = endpoint;
    this.payload = payload;
    this.timeoutMillis = timeoutMillis;
    this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    this.listener = listener;
  }

  long id() {
    return id;
  }

  int size() {
    return payload.length();
  }

  /** The time until the deadline, rounded up; 0 once it has passed. */
  long leftMillis() {
    return Math.max(0, Math.floorDiv(deadlineNanos - System.nanoTime() + 999_999, 1_000_000));
  }

  /** Sets the action that removes the call from the queue or link that now holds it. */
  void heldBy(Runnable remove) {
    release = remove;
  }

  /** Returns the request. From now on, the call may have been delivered. */
  CallMessage send() {
    release();
    int left = (int) Math.max(1, leftMillis());
    CallMessage request = new CallMessage(CallMessage.Type.REQUEST, id, left, endpoint, payload);
    sent = true;
    payload = Bytes.EMPTY;
    return request;
  }

  /** Ends the call with the receiver's response or failure. */
  void answered(CallMessage answer) {
    if (answer.type() == CallMessage.Type.RESPONSE) {
      end(answer.body(), null);
    } else {
      end(null, answer.toFailure());
    }
  }

  /** Ends a call that is known not to have been delivered. */
  void refuse(FailureCode code, String reason) {
    end(null, new NotDeliveredException(code, reason));
  }

  /**
   * Ends the call without an answer.
   *
   * @param unsent the failure code if the call has not been sent; otherwise it is NO_ANSWER
   */
  void abort(FailureCode unsent, String reason) {
    if (sent) {
      end(null, FailureCode.NO_ANSWER.failure(reason + "; the outcome is unknown"));
    } else {
      refuse(unsent, reason);
    }
  }

  void expire() {
    String reason = sent ? "no response within " : "not sent within ";
    abort(FailureCode.NO_ANSWER, reason + timeoutMillis + " ms");
  }

  private void end(@Nullable Bytes response, @Nullable Throwable failure) {
    if (!ended) {
      ended = true;
      release();
      listener.ended(this, response, failure);
    }
  }

  private void release() {
    Runnable remove = release;
    release = () -> {};
    remove.run();
  }

  /** Orders calls by deadline. */
  @Override
  public int compareTo(Call other) {
    int order = Long.signum(deadlineNanos - other.deadlineNanos);
    return order != 0 ? order : Long.compare(id, other.id);
  }
}
