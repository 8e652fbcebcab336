package io.gossip.stack;

import io.gossip.stack.Copies.Write;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import java.util.HashMap;
import java.util.Map;

/** The application's counter, which numbers the acknowledged writes, and the check of it. */
final class Counts {
  private final Map<Long, Write> numbered = new HashMap<>();

  void number(AppProcess process, Write write) {
    process
        .node
        .agreement
        .counter("order-numbers")
        .compose(Counter::incrementAndGet)
        .onSuccess(
            value -> {
              Write earlier = numbered.put(value, write);
              if (earlier != null && earlier.excuse == null) {
                repeated(process, value, earlier.key, write.key);
              }
            });
  }

  /**
   * Other data has its own counter, so only two writes in the same map are a violation. {@link
   * WriteOracle} judges a write that is missing.
   */
  private static void repeated(AppProcess process, long value, String first, String second) {
    process
        .node
        .agreement
        .map(Writers.MAP)
        .compose(map -> Future.all(map.get(first), map.get(second)))
        .onSuccess(
            found -> {
              if (!found.list().contains(null)) {
                process.cluster.journal.broken(
                    Rule.COUNTS_UNIQUE, first + " and " + second + " have the number " + value);
              }
            });
  }
}
