package io.gossip.config.member;

import io.gossip.config.Sections;
import io.gossip.config.SettingLayers;
import io.gossip.config.Variable;
import io.gossip.integration.cluster.GossipClusterOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the {@code GOSSIP_*} variables to a member's options, and warns of those it ignores. */
public final class ClusterVariables {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.ClusterVariables");

  private ClusterVariables() {}

  /**
   * Returns a copy of the options with the layers applied. Blocks.
   *
   * @throws IllegalArgumentException with the variable and the rule that it breaks
   */
  static GossipClusterOptions apply(GossipClusterOptions base, SettingLayers layers) {
    Sections sections =
        layers.applyTo(new Sections(base.getGossip(), base.getStorage(), base.getWeb()));
    GossipClusterOptions options =
        new GossipClusterOptions(base)
            .setGossip(sections.gossip())
            .setStorage(sections.storage())
            .setWeb(sections.web());
    layers.get(Variable.SHARED_DATA, String.class, options::setSharedData);
    return options;
  }

  static void warnOfAgentVariables(Map<String, String> environment) {
    if (Variable.ON_QUERY.isSet(environment)) {
      LOG.warn("Ignoring GOSSIP_ON_QUERY, which only the agent supports; use GossipClient.onQuery");
    }
    if (!environment.getOrDefault("GOSSIP_CONFIG", "").isBlank()) {
      LOG.warn(
          "Ignoring GOSSIP_CONFIG, which names an agent's file; set the system property {}",
          ConfigFile.PROPERTY);
    }
  }

  /** The names of the variables that are set. */
  public static List<String> present(Map<String, String> environment) {
    return Arrays.stream(Variable.values())
        .filter(variable -> variable.isSet(environment))
        .map(Variable::variable)
        .toList();
  }

  /**
   * Warns if the variables contradict options that were set in code, which take precedence.
   *
   * @param reader the call that would read them
   */
  public static void warnIfIgnored(
      GossipClusterOptions options, Map<String, String> environment, String reader) {
    List<String> set = present(environment);
    if (!set.isEmpty() && !agree(options, environment)) {
      LOG.warn(
          "Ignoring {} because the application passed its own options; {} reads these variables",
          String.join(", ", set),
          reader);
    }
  }

  private static boolean agree(GossipClusterOptions options, Map<String, String> environment) {
    try {
      SettingLayers silent = new SettingLayers(_ -> {}).environment(environment);
      return apply(options, silent).toJson().equals(options.toJson());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
