package io.gossip.stack;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The application's use of shared data. Each write adds a key of its own to one map. */
final class Writers {
  static final String MAP = "orders";

  /** Whether the values are too large for a datagram. */
  boolean largeValues;

  private final Cluster cluster;
  private final Counts counts = new Counts();
  private final Map<AppProcess, Long> servedAt = new HashMap<>();
  private final List<Calls.Call> unanswered = new ArrayList<>();

  /** When each process began its first write after its latest success. */
  private final Map<AppProcess, Long> waitingSince = new HashMap<>();

  private int keys;
  private boolean writing = true;

  Writers(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Half of the processes write before they are ready, which is when groups are created. */
  void start(AppProcess process) {
    process.after(cluster.noise.nextBoolean() ? 0 : 2_000, () -> write(process));
  }

  void stop() {
    writing = false;
    waitingSince.clear();
  }

  boolean writing() {
    return writing;
  }

  /** Notes a successful write to any map. */
  void succeeded(AppProcess process) {
    waitingSince.remove(process);
    servedAt.put(process, process.now());
  }

  boolean wasServed(AppProcess process) {
    return servedAt.containsKey(process);
  }

  /** For how many milliseconds a process has been writing without a success. */
  long waited(AppProcess process) {
    return process.now() - waitingSince.getOrDefault(process, process.now());
  }

  /** Whether a write is still unanswered, and no write has succeeded, after this long. */
  boolean stalled(AppProcess process, long millis) {
    long since = process.now() - millis;
    return servedAt.getOrDefault(process, since) <= since
        && unanswered.stream().anyMatch(call -> call.caller.equals(process) && call.start <= since);
  }

  private void write(AppProcess process) {
    if (!writing || !process.active()) {
      return;
    }
    String key = "k" + keys++;
    Calls.Call call = cluster.calls.begin(process, Calls.Kind.SHARED_DATA);
    waitingSince.putIfAbsent(process, call.start);
    unanswered.add(call);
    process
        .node
        .map(MAP)
        .compose(map -> map.put(key, "v".repeat(largeValues ? 2_000 : 1)))
        .onComplete(
            (done, cause) -> {
              unanswered.remove(call);
              call.ended(cause == null ? null : String.valueOf(cause.getMessage()));
              if (cause == null) {
                succeeded(process);
                cluster.copies.acknowledged(key, call);
                if (cluster.setup.raft()) {
                  List<Copies.Write> writes = cluster.copies.writes;
                  counts.number(process, writes.get(writes.size() - 1));
                }
              }
            });
    process.after(cluster.noise.nextInt(2_000), () -> write(process));
  }

  Future<Set<String>> read(AppProcess process) {
    return process.node.map(MAP).compose(AsyncMap::keys);
  }
}
