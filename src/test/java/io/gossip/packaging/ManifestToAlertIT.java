package io.gossip.packaging;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a {@link MonitoredPod} for each application's manifest, in namespaces of its own. */
class ManifestToAlertIT {
  private static final String NETWORK =
      """
      set -e
      ip link set lo up
      ip address add %s/32 dev lo
      ip address add %s/128 dev lo nodad
      mount --bind "$0/resolv.conf" /etc/resolv.conf
      exec "$@"
      """
          .formatted(MonitoredPod.IPV4, MonitoredPod.IPV6);

  @TempDir private Path folder;

  @Test
  void aPodIsScrapedOverIpv4AndIpv6AndRaisesAnAlertButRefusesActions() throws Exception {
    InstalledProgram.assume("prometheus");
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-nm", "ip", "address", "add", "fd00::1", "dev", "lo"),
        "network namespaces need root, iproute2 and IPv6");
    Map<String, Process> pods = new HashMap<>();
    try {
      for (String manifest :
          List.of(
              "clustered/vertx.yaml",
              "clustered/statefulset.yaml",
              "member/storefront.yaml",
              "shared-data/storefront.yaml")) {
        pods.put(manifest, start(manifest));
      }
      for (Map.Entry<String, Process> pod : pods.entrySet()) {
        Processes.awaitSuccess(pod.getValue(), 240, folder.resolve(pod.getKey()).resolve("log"));
      }
    } finally {
      pods.values().forEach(Processes::killTree);
    }
  }

  private Process start(String manifest) throws IOException {
    Path directory = Files.createDirectories(folder.resolve(manifest));
    Files.writeString(
        directory.resolve("resolv.conf"),
        "nameserver 127.0.0.1\nsearch " + MonitoredPod.DOMAIN + "\noptions ndots:5\n");
    return Processes.start(
        new ProcessBuilder(
                "unshare",
                "-nm",
                "bash",
                "-c",
                NETWORK,
                directory.toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                MonitoredPod.class.getName(),
                "deploy/kubernetes/" + manifest,
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile()));
  }
}
