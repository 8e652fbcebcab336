package io.gossip.cli.doctor;

import io.gossip.member.HostAndPort;
import io.gossip.member.internal.SomeNames;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Severity;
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

/**
 * Judges the event bus by the nodes' own probes and certificates, because this command has no TLS
 * credentials and an open port proves little. It also connects to each node's port, which idle
 * nodes do not try.
 */
final class EventBusCheck {
  private static final String CHECK = "event-bus";
  private static final String CERTIFICATE = "event-bus-certificate";
  private static final int MAX_SHOWN = 5;

  private final Findings findings;

  EventBusCheck(Findings findings) {
    this.findings = findings;
  }

  /** Whether a health finding belongs to this check. */
  static boolean covers(Finding finding) {
    return finding.code().startsWith(CHECK + "-");
  }

  /** Shows the health findings that this check {@link #covers}. */
  void report(List<Finding> reported) {
    for (Finding finding : reported) {
      if (finding.code().equals(CERTIFICATE) && finding.severity() != Severity.CRITICAL) {
        findings.warning(CHECK, finding.line(), finding.advice());
      } else {
        findings.failed(CHECK, finding.line(), finding.advice());
      }
    }
  }

  /**
   * Reports nothing for a cluster without Vert.x nodes.
   *
   * @param cluster the response of {@code GET cluster}
   * @param healthy whether the health report was read and has no finding about the event bus
   */
  void connect(Vertx vertx, JsonObject cluster, Duration timeout, boolean healthy) {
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
    } else if (healthy && !attempts.isEmpty()) {
      int count = attempts.size();
      findings.ok(
          CHECK,
          "connected to the event bus of "
              + count
              + (count == 1 ? " node" : " nodes")
              + ", and no failing probes are reported");
    }
  }

  void unavailable(String reason) {
    findings.unknown(CHECK, "cannot list the Vert.x nodes: " + reason);
  }
}
