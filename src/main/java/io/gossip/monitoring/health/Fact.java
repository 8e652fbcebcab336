package io.gossip.monitoring.health;

import io.gossip.monitoring.health.Step.Kind;
import java.util.List;

/**
 * One occurrence, before similar ones are combined into a {@link Step}.
 *
 * @param at epoch milliseconds
 * @param millis the duration that it ends, or {@link #UNKNOWN}
 * @param detail the end of a member's sentence, or the whole sentence for any other kind
 * @param change whether it is a deliberate change that could explain a later failure
 */
record Fact(
    Kind kind, long at, List<String> members, long millis, Sentence detail, boolean change) {
  static final long UNKNOWN = -1;

  static Fact of(Kind kind, long at, Sentence sentence) {
    return new Fact(kind, at, List.of(), UNKNOWN, sentence, false);
  }

  Fact asChange() {
    return new Fact(kind, at, members, millis, detail, true);
  }
}
