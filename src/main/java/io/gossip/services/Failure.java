package io.gossip.services;

import org.jspecify.annotations.Nullable;

/**
 * Why an operation failed.
 *
 * @param code an HTTP status code, as on the event bus
 * @param cause the exception, if there was one
 * @param deliberate whether the application has returned it as an answer, so that it is no fault
 */
public record Failure(int code, String message, @Nullable Throwable cause, boolean deliberate) {
  public static final int CONFLICT = 409;
  public static final int TOO_MANY = 429;
  public static final int INTERNAL = 500;
  public static final int UNAVAILABLE = 503;
  public static final int NO_ANSWER = 504;

  public Failure(int code, String message, @Nullable Throwable cause) {
    this(code, message, cause, false);
  }

  public Failure(int code, String message) {
    this(code, message, null);
  }
}
