package io.gossip.node.transport;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.member.MemberAddress;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackDns;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The real system resolver and the JVM's cache, in a namespace that has only loopback. */
@Slow
@OnOldestVertx
class SeedLookupsTest {
  private static final String SETUP =
      "ip link set lo up && mount --bind resolv.conf /etc/resolv.conf"
          + " && mount --bind hosts /etc/hosts && exec \"$@\"";

  @Test
  void seedsAreFoundWhileTheJvmStillHangsOrFails(@TempDir Path folder) throws Exception {
    InstalledProgram.assume("ip");
    String unshare = InstalledProgram.assume("unshare").toString();
    assumeTrue(InstalledProgram.succeeds(unshare, "-nm", "true"), "namespaces need root");
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    Files.writeString(
        folder.resolve("resolv.conf"),
        "nameserver 127.0.0.1\nsearch other.test cluster.test\noptions ndots:5 timeout:30\n");
    List<String> command = new ArrayList<>(List.of(unshare, "-nm", "sh", "-c", SETUP, "sh"));
    command.addAll(ChildJvm.command("-cp", ChildJvm.classPath(), Child.class.getName()));

    Processes.Result result =
        Processes.run(new ProcessBuilder(command).directory(folder.toFile()), 120);

    System.out.println(result);
    assertThat(result.toString()).contains("All checks passed");
  }

  static final class Child {
    private static final MemberAddress SEED = MemberAddress.parse("127.0.0.2:7946");

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context context = vertx.getOrCreateContext();
    private final SeedNames names = new SeedNames(vertx, context, 7946, null);

    public static void main(String[] arguments) {
      try {
        Child child = new Child();
        child.closedPort();
        child.cachedFailure(child.silentServer());
        child.names.close();
        // The hanging lookup, the server, and the resolver with which Vert.x bound it remain.
        new Poll(Duration.ofSeconds(10), 50)
            .until("the query sockets to close", () -> udpSockets() <= 3, () -> "");
        child.stoppedPeers();
        System.out.println("All checks passed");
      } catch (Exception | AssertionError e) {
        LoggerFactory.getLogger(Child.class).error("A check failed", e);
      } finally {
        Runtime.getRuntime().halt(0);
      }
    }

    private void closedPort() {
      assertThatThrownBy(() -> timed("closed port", resolve("refused")))
          .isInstanceOf(UnknownHostException.class);
    }

    private LoopbackDns silentServer() throws Exception {
      DatagramSocket silent = new DatagramSocket(53, InetAddress.getLoopbackAddress());
      Future<List<MemberAddress>> first = resolve("hanging");
      long rounds = vertx.setPeriodic(100, due -> resolve("hanging"));
      Thread.sleep(3_000);
      assertThat(first.isComplete()).isFalse();
      assertThat(udpSockets()).isLessThan(10);
      silent.close();
      LoopbackDns dns = new LoopbackDns(vertx, "127.0.0.1", 53);
      dns.host("hanging.cluster.test", SEED.host());
      assertThat(timed("recovery from silence", first)).containsExactly(SEED);
      vertx.cancelTimer(rounds);
      return dns;
    }

    private void cachedFailure(LoopbackDns dns) throws Exception {
      List<String> hosts = List.of("late.ns", "complete.test.", "listed");
      for (String host : hosts) {
        assertThatThrownBy(() -> timed("unknown " + host, resolve(host)))
            .isInstanceOf(UnknownHostException.class);
      }
      dns.host("late.ns.cluster.test", SEED.host()).host("complete.test", SEED.host());
      Files.writeString(Path.of("hosts"), SEED.host() + " listed\n");
      for (String host : hosts) {
        assertThat(timed("known " + host, resolve(host))).containsExactly(SEED);
        assertThatThrownBy(() -> InetAddress.getAllByName(host), "The JVM caches the failure")
            .isInstanceOf(UnknownHostException.class);
      }
      dns.service("_gossip._tcp.cluster.test", "late.ns", 7946);
      assertThat(timed("SRV target", resolve("_gossip._tcp"))).containsExactly(SEED);
    }

    private void stoppedPeers() throws Exception {
      GossipOptions options =
          new GossipOptions()
              .setName("a")
              .setHost("complete.test")
              .setEncrypt(GossipOptions.NO_ENCRYPTION)
              .setPort(0)
              .setStorage(false)
              .setDnsServer("127.0.0.1");
      int before = udpSockets();
      for (int i = 0; i < 3; i++) {
        await(vertx.deployVerticle(new GossipVerticle(options)).compose(vertx::undeploy));
      }
      new Poll(Duration.ofSeconds(10), 50)
          .until("the peers' DNS clients to close", () -> udpSockets() <= before, () -> "");
    }

    private Future<List<MemberAddress>> resolve(String seed) {
      return Future.future(
          result -> context.runOnContext(due -> names.resolve(seed).onComplete(result)));
    }

    private static <T> T timed(String what, Future<T> lookup) throws Exception {
      long start = System.nanoTime();
      try {
        return await(lookup);
      } finally {
        System.out.println(
            what
                + ": "
                + (System.nanoTime() - start) / 1_000_000
                + " ms, "
                + udpSockets()
                + " UDP sockets");
      }
    }

    private static int udpSockets() throws IOException {
      int count = 0;
      for (Path table : List.of(Path.of("/proc/net/udp"), Path.of("/proc/net/udp6"))) {
        count += Files.exists(table) ? Files.readAllLines(table).size() - 1 : 0;
      }
      return count;
    }
  }
}
