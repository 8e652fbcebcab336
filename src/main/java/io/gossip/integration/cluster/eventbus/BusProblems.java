package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.VertxNode;
import io.gossip.integration.cluster.eventbus.Diagnosis.Cause;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.SomeNames;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Describes the problems of a node's event bus. Every member shows them, so they name that node.
 */
final class BusProblems {
  static final String UNREACHABLE = Condition.EVENT_BUS_UNREACHABLE;
  static final String PORT = Condition.EVENT_BUS_PORT;
  static final String CERTIFICATE = "event-bus-certificate";

  private static final int MAX_NAMES = 8;

  private final String self;
  private final String name;
  private final BusTls tls;
  private final UnaryOperator<String> address;

  /** {@code address} returns the host and port of the event bus for a node id. */
  BusProblems(String self, BusTls tls, UnaryOperator<String> address) {
    this.self = self;
    this.name = VertxNode.member(self);
    this.tls = tls;
    this.address = address;
  }

  Optional<Problem> certificate(Instant now) {
    boolean rejected = tls.rejected(now);
    return tls.problem(now)
        .map(
            text ->
                new Problem(
                    CERTIFICATE,
                    "",
                    rejected,
                    rejected
                        ? "The event bus certificate is not valid"
                        : "The event bus certificate needs renewal",
                    text + (rejected ? ". New event bus connections of " + name + " fail" : ""),
                    "Restart each node after replacing its files: Vert.x does not reload them.",
                    List.of(name),
                    0));
  }

  /** The problem of the node whose probes fail. The map, by node id, must not be empty. */
  Problem cannotReach(Map<String, Diagnosis> unreachable, Instant now, boolean loopBlocked) {
    List<String> places =
        unreachable.keySet().stream()
            .map(id -> VertxNode.member(id) + " at " + address.apply(id))
            .toList();
    Map.Entry<String, Diagnosis> clearest =
        unreachable.entrySet().stream()
            .min(Comparator.comparing(each -> each.getValue().cause()))
            .orElseThrow();
    String other = VertxNode.member(clearest.getKey());
    Cause cause = clearest.getValue().cause();
    return new Problem(
        UNREACHABLE,
        "",
        false,
        "Cannot reach the event bus of another node",
        "event bus connections to %s fail, although %s running. Messages and replies from %s are lost%s"
            .formatted(
                SomeNames.of(places, MAX_NAMES),
                places.size() == 1 ? "it is" : "they are",
                name,
                observation(other, clearest.getValue())),
        tls.rejected(now) && cause.compareTo(Cause.EXPIRED) > 0
            ? renew(name)
            : advice(other, cause, loopBlocked),
        members(unreachable.keySet()),
        0);
  }

  private static String observation(String other, Diagnosis diagnosis) {
    String error = " (" + diagnosis.error() + ")";
    return switch (diagnosis.cause()) {
      case LOCAL -> ". It cannot open a connection" + error;
      case CLOSED_PORT -> ". The port of " + other + " accepts no connection";
      case EXPIRED -> ". The TLS certificate of " + other + " has expired" + error;
      case TLS -> ". The TLS handshake with " + other + " fails" + error;
      case DROPPED -> ". The port of " + other + " accepts connections and then closes them";
      case SILENT -> ". The port of " + other + " accepts connections, but no reply arrives";
      case UNKNOWN -> "";
    };
  }

  private String advice(String other, Cause cause, boolean loopBlocked) {
    return switch (cause) {
      case LOCAL -> "Check the file descriptors and the network settings of " + name + ".";
      case CLOSED_PORT ->
          "Allow TCP to the event bus port, which is random unless it is set in EventBusOptions.";
      case EXPIRED -> renew(other);
      case TLS ->
          "Check that %s and %s both use TLS in EventBusOptions, and that each trusts the other's certificate."
              .formatted(name, other);
      case DROPPED ->
          "If a proxy or service mesh is in front of the port, set a fixed port in EventBusOptions"
              + " and declare or exclude it there; otherwise compare the nodes' TLS settings.";
      case SILENT, UNKNOWN ->
          "Check for a blocked event loop on "
              + (loopBlocked ? name : other)
              + ", for a proxy in front of the event bus ports, and that"
              + " all nodes have the same TLS settings in EventBusOptions. A firewall may also have"
              + " forgotten the connection, which Vert.x replaces after its clusterPingReplyInterval.";
    };
  }

  private static String renew(String member) {
    return "Renew the event bus certificate of " + member + " and restart that node.";
  }

  /**
   * The problem of the node that others cannot reach.
   *
   * @param closed whether one of them cannot even connect
   * @param own what this node has found out about the nodes that it cannot reach
   */
  Problem notReachedBy(
      Collection<String> reporters, boolean closed, Map<String, Diagnosis> own, Instant now) {
    List<String> members = members(reporters);
    Optional<String> expired =
        reporters.stream()
            .filter(node -> own.getOrDefault(node, Diagnosis.UNKNOWN).cause() == Cause.EXPIRED)
            .findFirst();
    String advice;
    if (closed) {
      advice =
          "Allow TCP to its event bus port, or set a reachable host and a fixed port in EventBusOptions.";
    } else if (tls.rejected(now)) {
      advice = renew(name);
    } else if (expired.isPresent()) {
      advice = renew(VertxNode.member(expired.get()));
    } else {
      advice = "Check the log of " + members.get(0) + ", which names the likely cause.";
    }
    return new Problem(
        PORT,
        "",
        false,
        "Other nodes cannot reach the event bus of " + name,
        "connections from %s to the event bus of %s at %s fail. Their messages and replies to it are lost"
            .formatted(SomeNames.of(members, MAX_NAMES), name, address.apply(self)),
        advice,
        members,
        0);
  }

  private static List<String> members(Collection<String> ids) {
    return ids.stream().map(VertxNode::member).toList();
  }
}
