package io.gossip.monitoring.health;

import static io.gossip.monitoring.health.PeerFindings.object;

import io.gossip.member.internal.SomeNames;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The rules for the keyed services that this member serves. */
@NullMarked
final class KeyedFindings {
  private static final int LISTED = 4;
  private static final long LATE_SECONDS = 3;

  private KeyedFindings() {}

  static List<Finding> of(Observation seen) {
    JsonObject services = object(seen.stats(), "keyed");
    return Stream.of(
            finding(
                affected(services, "cut.off", 1),
                "keyed-cut-off",
                "This member leaves keys to servers that it cannot reach",
                "Check for a network partition. If the other servers are gone for good, this member"
                    + " takes over by itself."),
            finding(
                affected(services, "saves.held", 1),
                "keyed-saves-held",
                "This member holds its saves, because a silent server may have taken its keys",
                "Check for a network partition, and do not kill this member. Its timers and releases"
                    + " run again when the servers respond, or after takeoverDelayMillis."),
            finding(
                affected(services, "timer.delay.seconds", LATE_SECONDS),
                "keyed-timers-late",
                "Timers of a keyed service run late",
                "More timers are due than complete. Check the store or service that they call, or"
                    + " run them less often."),
            finding(
                affected(services, "disagreeing.members", 1),
                "keyed-exclusive",
                "Servers of a keyed service disagree about exclusive",
                "Use the same options on all servers. Until then, some keys have no fencing token."))
        .flatMap(findings -> findings)
        .toList();
  }

  private static List<String> affected(JsonObject services, String gauge, long limit) {
    return services.fieldNames().stream()
        .filter(name -> object(object(services, name), "gauges").getLong(gauge, 0L) >= limit)
        .sorted()
        .toList();
  }

  private static Stream<Finding> finding(
      List<String> services, String code, String title, String advice) {
    if (services.isEmpty()) {
      return Stream.empty();
    }
    String text = "Services: " + SomeNames.of(services, LISTED) + ".";
    return Stream.of(new Finding(code, Severity.WARNING, title, text, advice, List.of(), 0));
  }
}
