package io.gossip.routine;

import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.interop.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HAProxy in front of every host that reports readiness. It tries another host if it cannot
 * connect, but never repeats a request that it has sent.
 */
final class LoadBalancer implements AutoCloseable {
  private static final Pattern HOST = Pattern.compile("(?i)x-host: (\\w+)");

  private final String statistics = "127.0.0.1:" + LoopbackPorts.next();
  private final String address = "127.0.0.1:" + LoopbackPorts.next();
  private final Process process;

  LoadBalancer(Site site, Example example) throws IOException {
    StringBuilder config =
        new StringBuilder(
            """
            global
              nbthread 1
              maxconn 2000
            defaults
              mode http
              timeout connect 1s
              timeout client 60s
              timeout server 35s
              timeout check 5s
              option redispatch
            listen statistics
              bind %s
              stats uri /
            listen application
              bind %s
              balance roundrobin
              option httpchk GET %s
              http-after-response set-header X-Host %%[srv_name]
              default-server check port %d inter 1s fall 1 rise 1
            """
                .formatted(statistics, address, example.readinessPath(), example.readinessPort()));
    site.addresses()
        .forEach(
            (host, ip) ->
                config.append("  server " + host + " " + ip + ":" + example.trafficPort() + "\n"));
    Path file = Files.writeString(site.folder().resolve("haproxy.cfg"), config);
    process =
        Processes.start(
            new ProcessBuilder(
                    InstalledProgram.assume("haproxy").toString(), "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(site.folder().resolve("haproxy.log").toFile()));
  }

  String address() {
    return address;
  }

  /** Whether the last check of this member's host has succeeded. */
  boolean uses(Member member) throws IOException {
    return Http.get(statistics, "/;csv")
        .lines()
        .anyMatch(row -> row.startsWith("application," + member.host() + ",") && isUp(row));
  }

  private static boolean isUp(String row) {
    return row.contains(",UP,") && row.contains("L7OK");
  }

  /** The host that was chosen for this response; empty if none was. */
  static String hostOf(Http.Response response) {
    Matcher host = HOST.matcher(response.headers());
    return host.find() ? host.group(1) : "";
  }

  @Override
  public void close() {
    Processes.kill(process);
  }
}
