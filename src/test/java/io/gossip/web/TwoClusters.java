package io.gossip.web;

import static io.gossip.Futures.within;
import static io.gossip.web.QuorumCluster.awaitStats;
import static io.gossip.web.QuorumCluster.gauge;

import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two separate clusters of three voters, each with its own map entry, and an agent in the first.
 */
final class TwoClusters {
  private static final int VOTERS = 3;

  final Vertx agent = Vertx.vertx();
  final Side first = new Side("a");
  final Side second = new Side("b");
  private GossipVerticle agentPeer;

  static final class Side {
    final String name;
    final List<Vertx> nodes = new ArrayList<>();
    private final Managers managers = new Managers();
    String dataId;

    private Side(String name) {
      this.name = name;
    }

    private void start(Path folder) throws Exception {
      List<GossipClusterManager> started = new ArrayList<>();
      for (int i = 1; i <= VOTERS; i++) {
        GossipClusterOptions options = managers.options();
        options.getGossip().setName(name + i);
        if (folder != null) {
          options.setSharedData("disk").setDataDirectory(folder.resolve(name + i).toString());
        }
        GossipClusterManager manager = new GossipClusterManager(options);
        started.add(manager);
        VertxOptions loopback =
            new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
        nodes.add(
            within(
                60, Vertx.builder().with(loopback).withClusterManager(manager).buildClustered()));
      }
      Vertx node = nodes.get(0);
      within(60, node.sharedData().getAsyncMap("m").compose(map -> map.put("k", name)));
      // Once a node lists this lock, it has applied the earlier write too.
      within(60, node.sharedData().getLock("barrier"));
      for (Vertx each : nodes) {
        awaitStats(
            each,
            stats -> gauge(stats, "voting.voters") == VOTERS && gauge(stats, "voting.locks") == 1);
      }
      for (GossipClusterManager manager : started) {
        Waiting.until(node, 60, manager::ready, ready -> ready);
      }
      dataId =
          within(60, GossipClient.create(node).stats())
              .getJsonObject("voting")
              .getLong("dataId")
              .toString();
    }
  }

  /** Starts both clusters, with data directories below the folder unless it is {@code null}. */
  void start(Path folder) throws Exception {
    first.start(folder);
    second.start(folder);
    agentPeer = new GossipVerticle(first.managers.options().getGossip().setName("agent"));
    within(60, agent.deployVerticle(agentPeer));
    awaitStats(agent, stats -> gauge(stats, "voting.quorum") == 1);
  }

  /** Joins the agent to the last node of the second cluster. */
  void meet() throws Exception {
    Vertx last = second.nodes.get(second.nodes.size() - 1);
    String address =
        within(60, GossipClient.create(last).members()).members().stream()
            .filter(member -> member.self())
            .findFirst()
            .orElseThrow()
            .address()
            .toString();
    within(60, LoopbackPeers.nodeOf(agentPeer).join(HostAndPort.parse(address, 0)));
  }

  int agentPort() {
    return agentPeer.actualPort();
  }

  List<Vertx> nodes() {
    return Stream.concat(first.nodes.stream(), second.nodes.stream()).toList();
  }

  List<Vertx> members() {
    return Stream.concat(nodes().stream(), Stream.of(agent)).toList();
  }

  static Future<Object> read(Vertx node) {
    return node.sharedData().getAsyncMap("m").compose(map -> map.get("k"));
  }

  void close() throws Exception {
    within(60, Future.join(members().stream().map(Vertx::close).toList()));
  }
}
