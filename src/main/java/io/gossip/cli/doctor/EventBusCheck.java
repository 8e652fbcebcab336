package io.gossip.cli.doctor;

import io.gossip.member.HostAndPort;
import io.gossip.member.SomeNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Connects to the event bus port of each clustered Vert.x node. */
final class EventBusCheck {
  private static final String CHECK = "event-bus";
  private static final int MAX_SHOWN = 5;

  private final Findings findings;

  EventBusCheck(Findings findings) {
    this.findings = findings;
  }

  /**
   * Reports nothing for a cluster without Vert.x nodes.
   *
   * @param cluster the response of {@code GET cluster}
   */
  void run(Vertx vertx, JsonObject cluster, Duration timeout) {
    NetClient client =
        vertx.createNetClient(new NetClientOptions().setConnectTimeout((int) timeout.toMillis()));
    Map<String, Future<?>> attempts = new LinkedHashMap<>();
    for (Object item : cluster.getJsonObject("nodes").getJsonArray("items")) {
      JsonObject node = (JsonObject) item;
      String host = node.getString("host");
      int port = node.getInteger("port");
      attempts.put(
          node.getString("name") + " at " + HostAndPort.inUrl(host) + ":" + port,
          client.connect(port, host).onSuccess(socket -> socket.close()));
    }
    List<String> failed = new ArrayList<>();
    attempts.forEach(
        (node, attempt) -> {
          if (!Tried.of(attempt).done()) {
            failed.add(node);
          }
        });
    if (!failed.isEmpty()) {
      findings.failed(
          CHECK,
          "cannot connect to the event bus of " + SomeNames.of(failed, MAX_SHOWN),
          "Allow TCP to the event bus port between all nodes. It is random unless it is set in"
              + " EventBusOptions.");
    } else if (!attempts.isEmpty()) {
      int count = attempts.size();
      findings.ok(
          CHECK, "connected to the event bus of " + count + (count == 1 ? " node" : " nodes"));
    }
  }

  void unavailable(String reason) {
    findings.unknown(CHECK, "cannot list the Vert.x nodes: " + reason);
  }
}
