package io.gossip.bus;

import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import org.jspecify.annotations.NullMarked;

/**
 * The failure of a request that has not reached a handler and never will, so that it is safe to
 * send again. After any other failure, the handler may have run.
 */
@NullMarked
public final class NotDeliveredException extends ReplyException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the failure.
   *
   * @param code the number of a {@link FailureCode}
   */
  public NotDeliveredException(int code, String message) {
    super(ReplyFailure.RECIPIENT_FAILURE, code, message);
  }

  public NotDeliveredException(FailureCode code, String message) {
    this(code.code(), message);
  }
}
