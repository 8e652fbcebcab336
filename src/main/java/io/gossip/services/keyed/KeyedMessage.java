package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import java.util.List;

/** A message between two endpoints of a service. Each direction delivers them once and in order. */
public sealed interface KeyedMessage {
  /** The allowance for the fixed fields of a message. */
  int OVERHEAD_BYTES = 64;

  /** An upper bound of the encoded size. */
  default int size() {
    return OVERHEAD_BYTES;
  }

  private static int sizeWith(String text) {
    return OVERHEAD_BYTES + 3 * text.length();
  }

  /** The sender's own version. It is the first message, and follows each phase change. */
  record Hello(long version) implements KeyedMessage {}

  /** A server that the receiver may not know yet. */
  record Hint(Status status) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(status.member());
    }
  }

  /** The sender considered the receiver failed, and may have served any of its keys since. */
  record Superseded() implements KeyedMessage {}

  /** The sender considered the receiver failed, and has loaded this key since. */
  record Taken(String key) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key);
    }
  }

  /**
   * While both keep these versions, the sender holds no key for which the receiver ranks higher.
   */
  record Cleared(long senderVersion, long receiverVersion) implements KeyedMessage {}

  /** Asks the receiver to release one key ahead of the others, because a request waits for it. */
  record Claim(String key) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key);
    }
  }

  /** {@link Cleared} for one key: the response to a claim, or a report in a {@link Reunion}. */
  record Released(String key, long senderVersion, long receiverVersion) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key);
    }
  }

  /**
   * One attempt of an application's request.
   *
   * @param receiverVersion the only version in which the receiver may run it
   * @param budgetMillis how long it may wait to be run
   */
  record Request(long id, long receiverVersion, long budgetMillis, String key, Bytes payload)
      implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key) + payload.length();
    }

    /** Returns this request with the budget that is left after some time. */
    Request after(long millis) {
      return new Request(id, receiverVersion, budgetMillis - millis, key, payload);
    }
  }

  /**
   * The time on the receiver's clock from which the budgets of this batch count. A batch can wait
   * in a socket for as long as its receiver is paused.
   */
  record SentAt(long time) implements KeyedMessage {}

  /** The end of a request. */
  record Response(long id, Result result) implements KeyedMessage {
    @Override
    public int size() {
      return OVERHEAD_BYTES + result.payload().length();
    }
  }

  /**
   * Returns a request that has not run. So that no later request overtakes it, all further requests
   * for the key are returned too, until {@link Resume}.
   */
  record Redirect(long id, String key) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key);
    }
  }

  /** The sender has no more requests for the key at the receiver. */
  record Resume(String key) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key);
    }
  }

  /**
   * Says which tasks wait for an unanswered request: the one that made it, and those that wait for
   * that one.
   */
  record Waiting(long id, String key, List<Long> tasks) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key) + Long.BYTES * tasks.size();
    }
  }

  /** A load or a release waits for this key, so the key's own must not queue behind it. */
  record Hurry(String key) implements KeyedMessage {
    @Override
    public int size() {
      return sizeWith(key);
    }
  }
}
