package io.gossip.core.peer;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What a peer stores about the replacements that are not final yet. Times are epoch milliseconds.
 *
 * @param probations by the name of the failed member
 * @param arrivals when each of the other recent members arrived
 */
@NullMarked
public record PendingReplacements(Map<String, Probation> probations, Map<String, Long> arrivals) {
  public static final PendingReplacements NONE = new PendingReplacements(Map.of(), Map.of());

  /**
   * The replacement of one failed member.
   *
   * @param size the present members and the unreplaced failed ones, when it was replaced
   */
  public record Probation(String name, long failedAt, long replacedAt, long size) {
    Probation resized(int by) {
      return new Probation(name, failedAt, replacedAt, size + by);
    }
  }
}
