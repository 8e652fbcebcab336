package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.StorageOpened;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Leftovers;
import io.gossip.node.LoopbackDns;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer's start may fail or be aborted at any moment, and its end leaves nothing behind. */
@Timeout(120)
@OnOldestVertx
class LifecycleTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  @Test
  @Slow
  void portsAreFreeAfterAFailedStart() throws Exception {
    LoopbackDns dns = new LoopbackDns(vertx);
    int taken = 0;
    for (int i = 0; i < 50; i++) {
      int port = LoopbackPorts.next();
      GossipOptions options =
          LoopbackPeers.quick("a")
              .setPort(port)
              .setDnsServer(dns.address())
              .setEncrypt(GossipOptions.NO_ENCRYPTION)
              .setAdvertiseHost("nowhere.test");
      GossipNode node = LoopbackPeers.node(vertx, options, event -> {});
      assertThrows(Exception.class, () -> node.start().await(10, TimeUnit.SECONDS));
      taken += free(port) ? 0 : 1;
    }
    assertEquals(0, taken, "times of 50 that a port was still bound");
  }

  @Test
  void closingVertxDuringTheStartFreesThePorts() throws Exception {
    int port = LoopbackPorts.next();
    for (int i = 0; i < 10; i++) {
      Vertx other = Vertx.vertx();
      other.deployVerticle(new GossipVerticle(LoopbackPeers.quick("a").setPort(port)));
      other.close().await(20, TimeUnit.SECONDS);
      assertTrue(free(port), "closed at once, " + i);
    }
    Vertx other = Vertx.vertx();
    Promise<Void> asked = Promise.promise();
    silentStore(other, asked);
    other.deployVerticle(
        new GossipVerticle(LoopbackPeers.quick("a").setPort(port).setStorage(true)));
    asked.future().await(20, TimeUnit.SECONDS);
    assertFalse(free(port), "it waits for its store with its ports bound");
    other.close().await(20, TimeUnit.SECONDS);
    assertTrue(free(port), "closed while it waited for its store");
  }

  @Test
  void aNodeThatIsClosedWhileItStartsDoesNotStart() throws Exception {
    int port = LoopbackPorts.next();
    Promise<Void> asked = Promise.promise();
    Promise<Optional<Remembered>> answer = Promise.promise();
    GossipNode node =
        LoopbackPeers.node(vertx, LoopbackPeers.quick("a").setPort(port), event -> {});
    Future<Void> started =
        node.start(
            name -> {
              asked.complete();
              return answer.future();
            });
    asked.future().await(20, TimeUnit.SECONDS);
    node.close().await(20, TimeUnit.SECONDS);
    assertTrue(free(port));
    answer.complete(Optional.of(Remembered.NOTHING));
    assertThrows(IllegalStateException.class, () -> started.await(20, TimeUnit.SECONDS));
    assertTrue(free(port));
  }

  @Test
  void anUndeployedPeerLeavesNothingBehind() throws Exception {
    int timers = Leftovers.timers(vertx);
    int addresses = Leftovers.addresses(vertx.eventBus());
    for (int i = 0; i < 3; i++) {
      GossipVerticle first = new GossipVerticle(LoopbackPeers.quick("a"));
      vertx.deployVerticle(first).await(20, TimeUnit.SECONDS);
      GossipOptions second =
          LoopbackPeers.quick("b").setSeeds(List.of("127.0.0.1:" + first.actualPort()));
      String id = vertx.deployVerticle(new GossipVerticle(second)).await(20, TimeUnit.SECONDS);
      Waiting.until(
          vertx,
          20,
          () -> LoopbackPeers.nodeOf(first).members(),
          list -> list.members().size() == 2);
      vertx.undeploy(id).await(20, TimeUnit.SECONDS);
      vertx.undeploy(first.deploymentID()).await(20, TimeUnit.SECONDS);
      assertTrue(free(first.actualPort()));
    }
    Leftovers.awaitTimers(vertx, timers);
    assertEquals(addresses, Leftovers.addresses(vertx.eventBus()));
  }

  @Test
  void twoPeersOnOneBusAddressAreRefusedAndTheFirstIsNotHarmed() throws Exception {
    GossipVerticle first = new GossipVerticle(LoopbackPeers.quick("a"));
    vertx.deployVerticle(first).await(20, TimeUnit.SECONDS);
    GossipOptions second = LoopbackPeers.quick("b").setAddress("a");
    Exception refused =
        assertThrows(
            IllegalStateException.class,
            () -> vertx.deployVerticle(new GossipVerticle(second)).await(20, TimeUnit.SECONDS));
    assertTrue(
        refused
            .getMessage()
            .startsWith(
                "another peer already uses the event bus address a in this Vert.x instance; set address"),
        refused.getMessage());
    assertEquals("a", only("a"));
    vertx.undeploy(first.deploymentID()).await(20, TimeUnit.SECONDS);
    vertx.deployVerticle(new GossipVerticle(second)).await(20, TimeUnit.SECONDS);
    assertEquals("b", only("a"));
  }

  /** As when a verticle's parent is undeployed before the verticle starts. */
  @Test
  void aStartAfterTheUndeploymentClaimsNoAddress() throws Exception {
    ContextInternal ended = ((VertxInternal) vertx).createEventLoopContext();
    ended.closeFuture().close().await(20, TimeUnit.SECONDS);
    GossipVerticle late = new GossipVerticle(LoopbackPeers.quick("a"));
    Promise<Object> started = Promise.promise();
    ended.runOnContext(
        now -> {
          try {
            started.complete(late.deploy(ended));
          } catch (Exception e) {
            started.fail(e);
          }
        });
    assertThrows(IllegalStateException.class, () -> started.future().await(20, TimeUnit.SECONDS));
    vertx.deployVerticle(new GossipVerticle(LoopbackPeers.quick("a"))).await(20, TimeUnit.SECONDS);
    assertEquals("a", only("a"));
  }

  @Test
  void severalInstancesAreRefusedAndLeaveTheAddressFree() throws Exception {
    DeploymentOptions three =
        new DeploymentOptions().setInstances(3).setConfig(LoopbackPeers.quick("a").toJson());
    assertThrows(
        IllegalStateException.class,
        () -> vertx.deployVerticle(GossipVerticle.class, three).await(20, TimeUnit.SECONDS));
    vertx.deployVerticle(GossipVerticle.class, three.setInstances(1)).await(20, TimeUnit.SECONDS);
    assertEquals("a", only("a"));
  }

  @Test
  void aPortInUseIsReportedWithItsOption() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket tcp = new ServerSocket(0, 1, loopback)) {
      assertTakenPortIsNamed(tcp.getLocalPort(), "TCP");
    }
    try (DatagramSocket udp = new DatagramSocket(0, loopback)) {
      assertTakenPortIsNamed(udp.getLocalPort(), "UDP");
    }
  }

  private void assertTakenPortIsNamed(int port, String protocol) {
    GossipVerticle peer = new GossipVerticle(LoopbackPeers.quick("a").setPort(port));
    BindException taken =
        assertThrows(
            BindException.class, () -> vertx.deployVerticle(peer).await(20, TimeUnit.SECONDS));
    for (String part : List.of("127.0.0.1:" + port, protocol, "host and port options")) {
      assertTrue(taken.getMessage().contains(part), taken.getMessage());
    }
  }

  @Test
  @Slow
  void theStartWaitsForASlowStore() throws Exception {
    Promise<Void> asked = Promise.promise();
    Promise<JsonObject> answer = silentStore(vertx, asked);
    GossipVerticle peer = new GossipVerticle(LoopbackPeers.quick("a").setStorage(true));
    Future<String> deployed = vertx.deployVerticle(peer);
    asked.future().await(20, TimeUnit.SECONDS);
    // longer than the timeout of earlier releases
    vertx.timer(11, TimeUnit.SECONDS).await(30, TimeUnit.SECONDS);
    assertFalse(deployed.isComplete());
    answer.complete(new StorageOpened("a", 4_711, List.of(), List.of(), "").toJson());
    deployed.await(20, TimeUnit.SECONDS);
    assertEquals(
        4_711,
        LoopbackPeers.nodeOf(peer)
            .members()
            .await(5, TimeUnit.SECONDS)
            .members()
            .get(0)
            .incarnation());
  }

  /** A store that responds only when the test says so. */
  private static Promise<JsonObject> silentStore(Vertx vertx, Promise<Void> asked) {
    Promise<JsonObject> answer = Promise.promise();
    new LocalBus(vertx)
        .serve(
            new Addresses("a").storageOpen(),
            body -> {
              asked.tryComplete();
              return answer.future();
            });
    return answer;
  }

  /** The name of the only member that the peer at this address lists in repeated requests. */
  private String only(String address) throws Exception {
    String name = null;
    for (int i = 0; i < 4; i++) {
      JsonObject list =
          new LocalBus(vertx)
              .request(new Addresses(address).list(), new JsonObject())
              .await(10, TimeUnit.SECONDS);
      String found = list.getJsonArray("members").getJsonObject(0).getString("name");
      assertTrue(name == null || name.equals(found), "two peers answer in turn");
      name = found;
    }
    return name;
  }

  private static boolean free(int port) throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try {
      new ServerSocket(port, 1, loopback).close();
      new DatagramSocket(port, loopback).close();
      return true;
    } catch (BindException bound) {
      return false;
    }
  }
}
