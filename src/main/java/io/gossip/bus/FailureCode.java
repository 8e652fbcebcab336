package io.gossip.bus;

import io.gossip.member.internal.LimitExceeded;
import io.gossip.member.internal.UnknownMember;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** The failure codes of event bus requests. Each code is the corresponding HTTP status code. */
public enum FailureCode {
  /** The request is invalid. The message names the field, the value and the rule. */
  BAD_REQUEST(400),
  NOT_FOUND(404),
  CONFLICT(409),
  /** A size limit was exceeded. The message includes the size and the limit. */
  TOO_LARGE(413),
  /** Too many concurrent requests. The message includes the limit. */
  TOO_MANY(429),
  /** An internal error. The message is that of the cause. */
  INTERNAL(500),
  /** No handler is registered for the address. */
  NOT_STARTED(503),
  NO_ANSWER(504);

  private final int code;

  FailureCode(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Creates an exception with this code. */
  public ReplyException failure(String message) {
    return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, message);
  }

  /**
   * Converts an exception to a failure with one of these codes. An existing code is preserved. An
   * exceeded size limit becomes TOO_LARGE, an unknown member NOT_FOUND, any other illegal argument
   * BAD_REQUEST, an operation that the dialect does not support CONFLICT, and anything else
   * INTERNAL.
   */
  public static ReplyException of(Throwable problem) {
    if (problem instanceof ReplyException failure) {
      return failure;
    }
    if (problem instanceof LimitExceeded) {
      return TOO_LARGE.failure(problem.getMessage());
    }
    if (problem instanceof UnknownMember) {
      return NOT_FOUND.failure(problem.getMessage());
    }
    if (problem instanceof UnsupportedOperationException && problem.getMessage() != null) {
      return CONFLICT.failure(problem.getMessage());
    }
    if (problem instanceof IllegalArgumentException) {
      return BAD_REQUEST.failure(problem.getMessage());
    }
    return INTERNAL.failure(problem.toString());
  }
}
