package io.gossip.app;

import io.gossip.config.UsedBy.Part;
import io.gossip.config.member.Configuration;
import io.gossip.integration.cluster.GossipClusterOptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the fields of the file that have no effect on a member without the cluster manager. */
final class UnusedSettings {
  private static final Set<String> OF_EVENT_BUS =
      Part.EVENT_BUS.optionsIn(GossipClusterOptions.class);
  private static final Set<String> OF_ANY_BACKEND =
      Part.ANY_BACKEND.optionsIn(GossipClusterOptions.class);

  private UnusedSettings() {}

  static Optional<String> warning(Configuration configuration) {
    List<String> unused =
        configuration.nodeFields().stream().filter(field -> !used(configuration, field)).toList();
    if (unused.isEmpty()) {
      return Optional.empty();
    }
    String users;
    if (OF_EVENT_BUS.containsAll(unused)) {
      users = "the cluster manager uses";
    } else if (configuration.agreement() != null) {
      users = "Raft or the cluster manager uses";
    } else {
      users = "the option sharedData or the cluster manager uses";
    }
    return Optional.of("Ignoring settings that only " + users + ": " + String.join(", ", unused));
  }

  /** Whether a top-level field applies to a member with this configuration. */
  static boolean used(Configuration configuration, String field) {
    if (configuration.usesRaft()) {
      return !OF_EVENT_BUS.contains(field);
    }
    return field.equals("sharedData")
        || (configuration.agreement() != null && OF_ANY_BACKEND.contains(field));
  }
}
