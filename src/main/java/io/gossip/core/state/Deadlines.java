package io.gossip.core.state;

import io.gossip.member.StateVersion;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * When values expire, and when tombstones and owners that are gone are forgotten. What was replaced
 * meanwhile, or is back, is no more.
 */
final class Deadlines {
  record Deadline(long at, String owner, String key, StateVersion version) {}

  private final PriorityQueue<Deadline> queue =
      new PriorityQueue<>(
          Comparator.comparingLong(Deadline::at)
              .thenComparing(Deadline::owner)
              .thenComparing(Deadline::key));

  void add(String owner, Held held) {
    if (held.endsAt() != Held.NEVER) {
      queue.add(new Deadline(held.endsAt(), owner, held.key(), held.version()));
    }
  }

  /** An owner without a key. */
  void add(String owner, long at) {
    queue.add(new Deadline(at, owner, "", StateVersion.ZERO));
  }

  /** The next that is due, or {@code null}. */
  Deadline poll(long now) {
    Deadline next = queue.peek();
    return next != null && next.at() <= now ? queue.poll() : null;
  }

  int size() {
    return queue.size();
  }

  void clear() {
    queue.clear();
  }

  OptionalLong next() {
    return queue.isEmpty() ? OptionalLong.empty() : OptionalLong.of(queue.peek().at());
  }
}
