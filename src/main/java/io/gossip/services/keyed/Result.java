package io.gossip.services.keyed;

import io.gossip.member.Bytes;

/**
 * The end of a request.
 *
 * @param code the failure code; 0 after a success
 * @param payload the response, or the text of the failure
 */
public record Result(Kind kind, int code, Bytes payload) {
  static final int TOO_MANY = 429;
  static final int UNAVAILABLE = 503;
  static final int NO_ANSWER = 504;

  /** How the text begins if the request ends because the key could not be loaded. */
  static final String LOAD_FAILED = "load failed on member ";

  private static final int MAX_TEXT_CHARS = 4_000;

  /** What is known about the handler's run. The order is part of the wire format. */
  public enum Kind {
    SUCCEEDED,
    FAILED,
    NOT_RUN,
    UNKNOWN
  }

  public static Result success(Bytes response) {
    return new Result(Kind.SUCCEEDED, 0, response);
  }

  public static Result failure(Kind kind, int code, String text) {
    return new Result(
        kind, code, Bytes.ofText(text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS))));
  }

  static Result notRun(int code, String text) {
    return failure(Kind.NOT_RUN, code, text);
  }

  static Result unknown(String text) {
    return failure(Kind.UNKNOWN, NO_ANSWER, text);
  }
}
