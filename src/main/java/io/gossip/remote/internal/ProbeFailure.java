package io.gossip.remote.internal;

import io.gossip.core.wire.DecodeException;
import io.vertx.core.VertxException;

/** A peer that did not answer as hoped; the text is one line without the peer's name. */
public final class ProbeFailure extends VertxException {
  private static final long serialVersionUID = 1L;

  private final Trouble trouble;

  ProbeFailure(Trouble trouble, String text) {
    super(text, true);
    this.trouble = trouble;
  }

  /** Any problem; one of another kind has kept us from asking at all. */
  static ProbeFailure of(Throwable problem) {
    return problem instanceof ProbeFailure failure
        ? failure
        : new ProbeFailure(Trouble.UNREACHABLE, problem.toString());
  }

  /** Describes a response that could not be decrypted or decoded. */
  static ProbeFailure undecodable(DecodeException problem) {
    String cause =
        switch (problem.reason()) {
          case NO_KEY -> "it is encrypted, but no key was given";
          case WRONG_KEY -> "it is encrypted with a different key";
          default -> problem.getMessage();
        };
    return new ProbeFailure(Trouble.of(problem.reason()), "cannot decode the response: " + cause);
  }

  /** The same told of one of several peers or addresses. */
  ProbeFailure at(String place) {
    return new ProbeFailure(trouble, place + ": " + getMessage());
  }

  public Trouble trouble() {
    return trouble;
  }

  /**
   * What to tell of a host that was tried at several addresses: where somebody was is of more
   * interest than where nobody is, and otherwise the first.
   */
  ProbeFailure or(ProbeFailure next) {
    return next.trouble.tells() > trouble.tells() ? next : this;
  }
}
