package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.Member;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/** Three members of a {@link LoginApplication} behind HAProxy, without sticky sessions. */
final class BalancedCluster implements AutoCloseable {
  private static final int MAX_MEMBERS = 6;

  final Map<String, LoginApplication> members = new TreeMap<>();
  private final String statistics = "127.0.0.1:" + LoopbackPorts.next();
  private final String address = "127.0.0.1:" + LoopbackPorts.next();
  private final List<Integer> ports = new ArrayList<>();
  private final Map<String, String> seeds = new TreeMap<>();
  private final List<Process> balancer = new ArrayList<>();
  private int started;

  /** Returns the public URL. The setting is a further line of the configuration. */
  String start(Path folder, String setting) throws Exception {
    String haproxy = InstalledProgram.assume("haproxy").toString();
    StringBuilder config =
        new StringBuilder(
            """
            global
              nbthread 1
              maxconn 500
            defaults
              mode http
              timeout connect 5s
              timeout check 10s
              timeout client 90s
              timeout server 90s
              option redispatch
            userlist staff
              user proxy insecure-password secret
            listen statistics
              bind %s
              stats uri /
            listen application
              bind %s
              balance roundrobin
              option httpchk GET /ready
              default-server check inter 300ms fall 1 rise 1
              use-server %%[req.hdr(x-server)] if { req.hdr(x-server) -m found }
              %s
            """
                .formatted(statistics, address, setting));
    for (int i = 0; i < MAX_MEMBERS; i++) {
      ports.add(LoopbackPorts.next());
      config.append("  server web-%d 127.0.0.1:%d%n".formatted(i + 1, ports.get(i)));
    }
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), config);
    balancer.add(
        Processes.start(
            new ProcessBuilder(haproxy, "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("haproxy.log").toFile())));
    for (int i = 0; i < 3; i++) {
      add();
    }
    return "http://" + address;
  }

  /** Starts nginx in front of the running members, next to HAProxy. */
  Nginx nginx(Path folder, String method) throws Exception {
    StringBuilder servers = new StringBuilder();
    members.values().forEach(member -> servers.append("server 127.0.0.1:" + member.port() + ";"));
    return new Nginx(
        folder,
        """
        upstream members { %s; %s }
        server {
          listen PORT;
          location / { proxy_pass http://members; proxy_set_header Host $http_host; }
        }
        """
            .formatted(method, servers));
  }

  /** Holds three requests to a member open in HAProxy, until the client is closed. */
  void occupy(String name, HttpClient client) throws TimeoutException {
    for (int i = 0; i < 3; i++) {
      RequestOptions stream =
          new RequestOptions()
              .setAbsoluteURI("http://" + address + "/token/api/v1/events")
              .putHeader("accept", "text/event-stream")
              .putHeader("x-gossip-token", members.get(name).dashboard.ownerToken().orElseThrow())
              .putHeader("x-server", name);
      client
          .request(stream)
          .compose(HttpClientRequest::send)
          .expecting(HttpResponseExpectation.SC_OK)
          .await(30, SECONDS);
    }
  }

  /** Starts a member with a name that was never used. */
  void add() throws Exception {
    int port = ports.get(started++);
    String name = "web-" + started;
    GossipOptions options =
        LoopbackPeers.options(name).setLabel("storefront").setSeeds(List.copyOf(seeds.values()));
    members.put(name, new LoginApplication(options, null, port));
    seeds.put(name, self(name).address().toString());
    awaitCheck(name, ",UP,.*L7OK");
  }

  /** Takes the member out of the rotation. Its open connections continue. */
  void drain(String name) throws InterruptedException {
    members.get(name).ready = false;
    awaitCheck(name, ",DOWN,");
  }

  void stop(String name) throws TimeoutException {
    seeds.remove(name);
    members.remove(name).close();
  }

  /** The member's own entry, read without HTTP. */
  Member self(String name) throws TimeoutException {
    return LoopbackPeers.find(
        members.get(name).gossip.client().members().await(30, SECONDS).members(), name);
  }

  private void awaitCheck(String name, String result) throws InterruptedException {
    new Poll(Duration.ofSeconds(60), 50)
        .until(
            name + " to be " + result,
            () -> {
              try (InputStream csv =
                  URI.create("http://" + statistics + "/;csv").toURL().openStream()) {
                return new String(csv.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .anyMatch(row -> row.matches("application," + name + ",.*" + result + ".*"));
              }
            },
            () -> "");
  }

  @Override
  public void close() throws TimeoutException {
    balancer.forEach(Processes::kill);
    for (String name : List.copyOf(members.keySet())) {
      stop(name);
    }
  }
}
