package io.gossip.core.serf;

import io.gossip.core.message.serf.QueryResponse;
import io.gossip.member.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Our own queries while they run: one ack and one answer from each member (serf §8). */
final class Inquiries {
  /** Takes what comes in for one of our queries. */
  interface Listener {
    void acked(long token, String from, SerfEffects out);

    void answered(long token, String from, Bytes payload, SerfEffects out);

    /** Whether an answer is from whom it says; others do not count. */
    default boolean believes(QueryResponse response) {
      return true;
    }

    void ended(long now, long token, SerfEffects out);
  }

  private final Map<Long, Running> byToken = new HashMap<>();
  private final Map<Key, Running> byKey = new HashMap<>();
  private long lastToken;

  private record Key(long time, long id) {}

  private record Running(
      long token,
      Key key,
      long deadline,
      Listener listener,
      Set<String> acks,
      Set<String> answers) {
    Running later(long by) {
      return new Running(token, key, deadline + by, listener, acks, answers);
    }
  }

  /** The token under which the answers to a new query will come. */
  long next() {
    return ++lastToken;
  }

  /** The clock was set forward by so much: the others have as long as before. */
  void clockSet(long by) {
    byToken.replaceAll((token, running) -> running.later(by));
    byKey.replaceAll((key, running) -> running.later(by));
  }

  /** A new query of ours is asked now. */
  void begin(long token, long lamport, long id, long deadline, Listener listener) {
    Key key = new Key(lamport, id);
    Running running = new Running(token, key, deadline, listener, new HashSet<>(), new HashSet<>());
    byToken.put(token, running);
    byKey.put(key, running);
  }

  void responded(long now, QueryResponse response, SerfEffects out) {
    Running running = byKey.get(new Key(response.time(), response.id()));
    if (running == null || now > running.deadline()) {
      return;
    }
    boolean ack = response.acknowledges();
    if (ack && running.acks().add(response.from())) {
      running.listener().acked(running.token(), response.from(), out);
    } else if (!ack
        && !running.answers().contains(response.from())
        && running.listener().believes(response)) {
      running.answers().add(response.from());
      running.listener().answered(running.token(), response.from(), response.payload(), out);
    }
  }

  void over(long now, long token, SerfEffects out) {
    Running running = byToken.remove(token);
    if (running != null) {
      byKey.remove(running.key());
      running.listener().ended(now, token, out);
    }
  }

  /** Queries under way. */
  int running() {
    return byToken.size();
  }
}
