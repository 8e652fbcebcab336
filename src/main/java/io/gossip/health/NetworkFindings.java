package io.gossip.health;

import io.gossip.member.Condition;
import java.util.Map;
import java.util.Optional;

/** The warnings about blocked paths between members that are running. */
final class NetworkFindings {
  private record Wording(String title, String effect) {}

  private static final Map<String, Wording> WORDINGS =
      Map.of(
          Condition.UDP_BLOCKED,
          new Wording("UDP is blocked between members", "Events and updates may be late or lost."),
          Condition.TCP_BLOCKED,
          new Wording(
              "TCP is blocked between members", "Joins, state repair and Raft messages need TCP."),
          Condition.FIREWALL,
          new Wording("A firewall rejects this peer", ""),
          Condition.EVENT_BUS_UNREACHABLE,
          new Wording(
              "Cannot reach the event bus of another node", "Messages and replies to it are lost."),
          Condition.EVENT_BUS_PORT,
          new Wording(
              "Other nodes cannot reach this node's event bus",
              "Their messages and replies to this node are lost."));

  private NetworkFindings() {}

  /** Empty for other conditions. The last sentence of a condition's text is its advice. */
  static Optional<Finding> of(Condition condition) {
    return Optional.ofNullable(WORDINGS.get(condition.code()))
        .map(
            wording -> {
              String text = condition.text();
              int end = text.lastIndexOf(". ");
              String observed = Words.sentence(end < 0 ? text : text.substring(0, end));
              return new Finding(
                  condition.code(),
                  Severity.WARNING,
                  wording.title(),
                  (observed + " " + wording.effect()).strip(),
                  end < 0 ? "" : Words.sentence(text.substring(end + 2)),
                  condition.members(),
                  condition.since());
            });
  }
}
