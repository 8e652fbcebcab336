package io.gossip.soak;

/** A node reported an error or exited during a call. A write may still have taken effect. */
final class CallFailedException extends Exception {
  private static final long serialVersionUID = 1;

  CallFailedException(String message) {
    super(message);
  }
}
