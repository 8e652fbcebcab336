package io.gossip.health;

import io.gossip.bus.ConditionJson;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.DataProblems;
import io.gossip.member.Condition;
import io.gossip.member.PeerProblems;
import io.gossip.member.Problem;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Recovers typed problems from the sentences of agents up to 0.5.0. */
final class EarlierStats {
  private EarlierStats() {}

  static List<Problem> problems(JsonObject stats) {
    Map<String, Problem> coded = new HashMap<>();
    ConditionJson.of(stats).forEach(each -> coded.put(each.text(), PeerProblems.of(each)));
    return PeerFindings.texts(stats, "problems").stream()
        .filter(line -> coded.containsKey(line) || !ofSharedData(stats, line))
        .map(line -> coded.getOrDefault(line, uncoded(stats, line)))
        .toList();
  }

  /** The sentences after the first give advice that does not depend on the cause. */
  static String cause(JsonObject quorumLoss) {
    return quorumLoss.getString("reason", "").split("\\. ", 2)[0];
  }

  private static boolean ofSharedData(JsonObject stats, String line) {
    String reason = PeerFindings.object(stats, QuorumLoss.FIELD).getString("reason", "");
    return (!reason.isEmpty() && line.endsWith(reason))
        || (stats.containsKey(SharedDataConflict.FIELD) && line.endsWith(SharedDataConflict.ADVICE))
        || DataProblems.in(stats).stream()
            .anyMatch(each -> each.code().startsWith("disk-") && line.endsWith(each.text()));
  }

  private static Problem uncoded(JsonObject stats, String line) {
    if (line.equals(PeerFindings.object(stats, "agreement").getString("why"))) {
      String title = "This peer's view may be wrong";
      return new Problem(
          PeerProblems.OTHER, "", true, title, line, PeerProblems.UNRELIABLE, List.of(), 0);
    }
    // Releases up to 0.4.0 give the store's problems no code.
    String code = line.startsWith("store: ") ? PeerProblems.STORAGE : PeerProblems.OTHER;
    return PeerProblems.of(new Condition(code, line, List.of(), 0));
  }
}
