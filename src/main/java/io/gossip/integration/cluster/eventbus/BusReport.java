package io.gossip.integration.cluster.eventbus;

import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * What a node tells the others about its event bus, in the state key {@link #KEY}.
 *
 * @param node the id of the reporting node
 * @param unreachable the ids of the nodes whose probes keep failing
 * @param failed the ids of the running nodes to which a test connection has failed
 * @param closed those among them whose port accepts no connection
 */
record BusReport(
    String node,
    BusReadiness.Status status,
    List<String> unreachable,
    List<String> failed,
    List<String> closed) {
  static final String KEY = "vertx.unreachable";

  static final BusReport NONE =
      new BusReport("", BusReadiness.Status.UNKNOWN, List.of(), List.of(), List.of());

  /** A member that has restarted may still have the report of its previous run. */
  BusReport orNoneUnlessBy(String id) {
    return node.equals(id) ? this : NONE;
  }

  Bytes toBytes() {
    return Bytes.ofText(
        JsonFormat.text(
            new JsonObject()
                .put("nodes", new JsonArray(unreachable))
                .put("failed", new JsonArray(failed))
                .put("closed", new JsonArray(closed))
                .put("node", node)
                .put("status", status.name())));
  }

  /**
   * Decodes a value.
   *
   * @throws RuntimeException if the value is malformed
   */
  static BusReport of(Bytes value) {
    JsonObject json = JsonFormat.object(value.text());
    return new BusReport(
        Objects.requireNonNull(json.getString("node")),
        Arrays.stream(BusReadiness.Status.values())
            .filter(status -> status.name().equals(json.getString("status")))
            .findAny()
            .orElse(BusReadiness.Status.UNKNOWN),
        texts(json.getJsonArray("nodes")),
        texts(json.getJsonArray("failed")),
        texts(json.getJsonArray("closed")));
  }

  private static List<String> texts(JsonArray array) {
    return array.stream().map(String::valueOf).toList();
  }
}
