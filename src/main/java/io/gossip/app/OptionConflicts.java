package io.gossip.app;

import io.gossip.config.input.OptionRule;
import io.gossip.config.member.Configuration;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the options of two callers that ask for the same member. */
final class OptionConflicts {
  private OptionConflicts() {}

  /**
   * Throws an {@link IllegalStateException} that names every difference, but no key.
   *
   * @param managed whether the cluster manager runs the member. A caller may then leave the options
   *     of shared data to the manager
   */
  static void check(Configuration running, Configuration wanted, boolean managed) {
    if (wanted.agreement() != null && running.agreement() == null) {
      throw new IllegalStateException(
          "A member without an Agreement already runs at the event bus address %s. Pass the Agreement to every call of Gossip.start or, in a clustered Vert.x, to GossipClusterManager.agreement"
              .formatted(running.address()));
    }
    boolean comparesData = !managed || wanted.options().getSharedData() != null;
    Predicate<String> compared = field -> comparesData && decidesData(running, field);
    List<String> conflicts =
        wanted.given()
            ? differences("", effective(running, compared), effective(wanted, compared)).toList()
            : List.of();
    if (!conflicts.isEmpty()) {
      throw new IllegalStateException(
          "A member with other options already runs at the event bus address %s: %s. Pass the same options, or set gossip.address to start a second member"
              .formatted(running.address(), String.join("; ", conflicts)));
    }
  }

  private static boolean decidesData(Configuration running, String field) {
    return running.usesRaft() ? UnusedSettings.used(running, field) : field.equals("sharedData");
  }

  private static JsonObject effective(Configuration configuration, Predicate<String> compared) {
    JsonObject json = configuration.options().toJson();
    json.fieldNames().removeIf(compared.negate());
    if (!configuration.usesRaft()) {
      json.remove("sharedData"); // For Gossip.start, off is the same as no value.
    }
    GossipOptions gossip = configuration.options().getGossip();
    StorageOptions storage = configuration.options().getStorage();
    WebOptions web = DashboardOptions.ownPort(configuration);
    return json.put(
            "storage",
            storage == null ? null : storage.toJson().put("address", configuration.address()))
        .put("gossip", gossip.toJson().put("host", gossip.getHost()))
        .put("web", web == null ? null : web.toJson());
  }

  private static Stream<String> differences(
      String field, @Nullable Object running, @Nullable Object wanted) {
    if (running instanceof JsonObject have && wanted instanceof JsonObject want) {
      String prefix = field.isEmpty() ? "" : field + ".";
      return Stream.concat(have.fieldNames().stream(), want.fieldNames().stream())
          .distinct()
          .flatMap(name -> differences(prefix + name, have.getValue(name), want.getValue(name)));
    }
    if (Objects.equals(running, wanted)) {
      return Stream.empty();
    }
    return Stream.of(
        field.equals("gossip.encrypt")
            ? field + " differs"
            : field + " must be " + shown(running) + ", was " + shown(wanted));
  }

  private static String shown(@Nullable Object value) {
    if (value == null) {
      return "unset";
    }
    return value instanceof JsonObject ? "set" : OptionRule.shown(value);
  }
}
