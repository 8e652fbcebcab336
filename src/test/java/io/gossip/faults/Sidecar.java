package io.gossip.faults;

import io.gossip.harness.OnHost;
import io.gossip.interop.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * HAProxy in the role of a service mesh's sidecar. It accepts every TCP connection of its host, in
 * both directions, before it connects to the original destination. UDP bypasses it.
 */
final class Sidecar {
  /** As in Istio, a user ID exempts the proxy, and inbound connections come from 127.0.0.6. */
  private static final String CONFIG =
      """
      global
        uid 1337
        nbthread 1
        maxconn 2000
      defaults
        mode tcp
        retries 0
        timeout connect 10s
        timeout client 1h
        timeout server 1h
      listen outbound
        bind 127.0.0.1:15001
        server original 0.0.0.0
      listen inbound
        bind 0.0.0.0:15006
        server original 0.0.0.0 source 127.0.0.6
      """;

  private static final List<String> REDIRECTS =
      List.of(
          "chain out { type nat hook output priority -100;"
              + " meta skuid != 1337 meta l4proto tcp redirect to :15001; }",
          "chain in { type nat hook prerouting priority -100;"
              + " iifname eth0 meta l4proto tcp redirect to :15006; }");

  private final OnHost process = new OnHost();
  private final ProcessBuilder command;

  Sidecar(FaultyNetwork network, String host, Path folder)
      throws IOException, InterruptedException {
    String haproxy = InstalledProgram.assume("haproxy").toString();
    Path config = Files.writeString(folder.resolve(host + ".haproxy"), CONFIG);
    command =
        network
            .on(host, new ProcessBuilder(haproxy, "-db", "-f", config.toString()))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(host + ".haproxy.out").toFile());
    network.addTable(host, "ip sidecar", REDIRECTS);
  }

  /** Returns when the proxy listens on its last port, 15006. */
  void start() throws Exception {
    Path sockets = Path.of("/proc", Long.toString(process.start(command).pid()), "net/tcp");
    Pods.await("HAProxy listens", () -> Files.readString(sockets).contains(":3A9E 00000000:0000"));
  }

  /** The host refuses all TCP connections until the next start. */
  void kill() throws InterruptedException {
    process.kill();
  }
}
