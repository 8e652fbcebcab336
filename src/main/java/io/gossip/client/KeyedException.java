package io.gossip.client;

import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import org.jspecify.annotations.NullMarked;

/**
 * The failure of a request to a {@link KeyedService}. Its code is one of {@link
 * io.gossip.bus.FailureCode}, or that of a {@code ReplyException} from the service's functions.
 */
@NullMarked
public final class KeyedException extends ReplyException {
  private static final long serialVersionUID = 1L;

  /** What is known about the request. */
  public enum Outcome {
    /** The handler has not run it and never will, so it is safe to send again. */
    NOT_RUN,
    /** The handler has run and failed, or its response could not be returned. */
    FAILED,
    /** The handler may have run it, or may still do so. */
    UNKNOWN
  }

  private final Outcome outcome;

  public KeyedException(Outcome outcome, int code, String message) {
    super(ReplyFailure.RECIPIENT_FAILURE, code, message);
    this.outcome = outcome;
  }

  public Outcome outcome() {
    return outcome;
  }
}
