package io.gossip.node.runtime;

import static java.util.Map.entry;

import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Formats configuration records for the settings hash. Peers of different releases compare that
 * hash, so a component added after 0.6.0 appears only if it differs from its default.
 */
@NullMarked
final class SettingsText {
  /** The components of each record in 0.6.0. Adding one here would change every hash. */
  private static final Map<String, Set<String>> ALWAYS_INCLUDED =
      Map.ofEntries(
          entry(
              "ProtocolConfig",
              Set.of(
                  "probing",
                  "suspicions",
                  "gossip",
                  "repair",
                  "memory",
                  "lifeguard",
                  "departures",
                  "detection",
                  "operations")),
          entry(
              "Probing",
              Set.of(
                  "intervalMillis", "timeoutMillis", "indirectChecks", "tcpPings", "awarenessMax")),
          entry("Suspicions", Set.of("mult", "maxTimeoutMult")),
          entry(
              "Gossiping",
              Set.of(
                  "nodes", "intervalMillis", "retransmitMult", "toTheDeadMillis", "packetBytes")),
          entry("Repair", Set.of("pushPullMillis", "rejoinMinMillis", "rejoinMaxMillis")),
          entry(
              "Memory",
              Set.of(
                  "reclaimMillis", "reapMillis", "tombstoneMillis", "leaveMillis", "maxMembers")),
          entry("Lifeguard", Set.of("probe", "suspicion", "buddy", "confirmations")),
          entry("Departures", Set.of("everyoneInTurn", "knocking", "wakingUp", "spreading")),
          entry("Spreading", Set.of("atOnce", "tree", "feedback", "packetsPerSecond")),
          entry(
              "Detection",
              Set.of(
                  "digests",
                  "fullExchangeMillis",
                  "selfDoubt",
                  "adaptiveTimeouts",
                  "evidence",
                  "watchers")),
          entry(
              "Operations",
              Set.of("flapHalfLifeMillis", "leaveAcks", "partitionPercent", "canaryMillis")),
          entry(
              "StateConfig",
              Set.of(
                  "enabled",
                  "repairMillis",
                  "keepAbsentMillis",
                  "tombstoneMillis",
                  "deltaBytes",
                  "maxBytes")));

  /** The last component that a record had in 0.8.0 and has lost, with its default. */
  private static final Map<String, String> REMOVED = Map.of("Operations", "steadyMillis=30000");

  private SettingsText() {}

  /** Returns {@code Type[name=value, ...]}, with nested records in the same form. */
  static <T extends Record> String of(T config, T defaults) {
    String type = config.getClass().getSimpleName();
    Set<String> included = ALWAYS_INCLUDED.getOrDefault(type, Set.of());
    StringJoiner text = new StringJoiner(", ", type + "[", "]");
    for (RecordComponent component : config.getClass().getRecordComponents()) {
      Object value = read(component, config);
      Object defaultValue = read(component, defaults);
      if (included.contains(component.getName()) || !Objects.equals(value, defaultValue)) {
        text.add(component.getName() + "=" + format(value, defaultValue));
      }
    }
    if (REMOVED.containsKey(type)) {
      text.add(REMOVED.get(type));
    }
    return text.toString();
  }

  private static String format(@Nullable Object value, @Nullable Object defaultValue) {
    return value instanceof Record nested && defaultValue instanceof Record defaults
        ? of(nested, defaults)
        : String.valueOf(value);
  }

  private static @Nullable Object read(RecordComponent component, Record config) {
    try {
      return component.getAccessor().invoke(config);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }
}
