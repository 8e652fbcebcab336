package io.gossip.services.singleton;

import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.services.ServiceHost;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A candidacy without consensus: reports whether this member has the lowest name of the live
 * candidates. It runs on a detached host, so that it can withdraw after its verticle has ended.
 */
final class LowestName {
  /**
   * A member that returns may have restarted without the task. Its earlier candidacy is ignored for
   * this long, so that the deletion can arrive first.
   */
  private static final long RETURN_MILLIS = 3_000;

  /** The candidacy that a member had when it departed. */
  private static final class Doubt {
    final StateVersion version;
    boolean timed;

    Doubt(StateVersion version) {
      this.version = version;
    }
  }

  private final ServiceHost host;
  private final Encoding encoding;
  private final String key;
  private final Consumer<Boolean> handler;
  private final LiveKey candidates;
  private final Map<String, Doubt> doubts = new HashMap<>();

  /**
   * Enters the election.
   *
   * @param handler may receive the same value repeatedly
   */
  LowestName(ServiceHost host, Encoding encoding, String task, Consumer<Boolean> handler) {
    this.host = host;
    this.encoding = encoding;
    this.key = Election.PREFIX + task;
    this.handler = handler;
    host.countWriters(key, 1);
    this.candidates = new LiveKey(host, key, null, this::update);
    host.later(
        () -> {
          candidates.put(encoding.candidacy());
          candidates.start();
        });
  }

  private void update() {
    candidates.entries().forEach(this::track);
    doubts.keySet().retainAll(candidates.entries().stream().map(StateEntry::peer).toList());
    handler.accept(
        candidates.entries().stream()
            .filter(encoding::isCandidacy)
            .map(StateEntry::peer)
            .filter(name -> candidates.live(name) && !doubts.containsKey(name))
            .min(Comparator.naturalOrder())
            .filter(candidates.self()::equals)
            .isPresent());
  }

  private void track(StateEntry entry) {
    String name = entry.peer();
    Doubt doubt = doubts.get(name);
    if (doubt != null && !doubt.version.equals(entry.version())) {
      // The member has written it again since.
      if (candidates.live(name)) {
        doubts.remove(name);
      }
    } else if (candidates.departed(name) && !name.equals(candidates.self())) {
      doubts.put(name, new Doubt(entry.version()));
    } else if (doubt != null && !doubt.timed && candidates.live(name)) {
      doubt.timed = true;
      host.after(RETURN_MILLIS, () -> trust(name, doubt));
    }
  }

  private void trust(String name, Doubt doubt) {
    if (doubts.remove(name, doubt)) {
      update();
    }
  }

  /** Withdraws. Call it once. */
  void close(Runnable done) {
    host.later(() -> withdraw(done));
  }

  /** The candidacies of one process share a key, which the last one deletes. */
  private void withdraw(Runnable done) {
    candidates.close();
    if (host.countWriters(key, -1) == 0) {
      candidates.delete(done);
    } else {
      done.run();
    }
  }
}
