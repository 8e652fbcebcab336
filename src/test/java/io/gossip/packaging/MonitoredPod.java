package io.gossip.packaging;

import static io.gossip.packaging.YamlFile.at;
import static io.gossip.packaging.YamlFile.objectsAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import examples.Storefront;
import io.gossip.ChildJvm;
import io.gossip.cli.common.AgentApi;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.eventbus.BusCertificates;
import io.gossip.node.LoopbackDns;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/**
 * One pod of an application's manifest, the DNS records of its Services, and Prometheus with the
 * shipped files. A clustered pod is alone, so it is not ready and its shared data calls fail. The
 * process ends with 0 once that has raised an alert. The pod of {@code Gossip.start} must pass its
 * probes instead. It needs the namespaces of {@link ManifestToAlertIT}.
 */
final class MonitoredPod {
  static final String IPV4 = "198.18.0.5";
  static final String IPV6 = "fd00::5";
  static final String DOMAIN = "default.svc.cluster.local";

  private static final int PROMETHEUS_PORT = 9090;
  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
  private static final String ADMIN =
      "Authorization: Basic " + Base64.getEncoder().encodeToString("admin:secret".getBytes(UTF_8));
  private static final Poll POLL = new Poll(Duration.ofSeconds(60), 200);
  private static final String CONTAINER = "/spec/template/spec/containers/0";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = vertx.createHttpClient();
  private final List<JsonObject> objects;
  private final JsonObject workload;
  private final Path folder;

  /** The directory in {@code conf} that has the same name as the manifest's. */
  private final Path configuration;

  private MonitoredPod(Path manifest, Path folder) throws IOException {
    this.folder = folder;
    configuration = Path.of("conf").resolve(manifest.getName(manifest.getNameCount() - 2));
    objects = YamlFile.documents(manifest);
    workload = ofKind("Deployment|StatefulSet").get(0);
  }

  public static void main(String[] args) {
    int status = 1;
    try {
      new MonitoredPod(Path.of(args[0]), Path.of(args[1])).run();
      status = 0;
    } catch (Exception | AssertionError e) {
      LoggerFactory.getLogger(MonitoredPod.class).error("The check failed", e);
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }

  private void run() throws Exception {
    publishServices();
    Process prometheus = startPrometheus();
    Process application = null;
    try {
      if (clustered()) {
        Vertx node = startNode();
        node.setPeriodic(0, 500, due -> node.sharedData().getCounter("n").compose(n -> n.get()));
      } else {
        application = startStorefront();
        awaitProbes();
        checkMountedDashboard();
      }
      int port = containerPort("metrics");
      Set<String> job = Set.of("gossip-" + at(workload, "/metadata/name"));
      await("gossip_up == 1", "instance", Set.of(IPV4 + ":" + port, "[" + IPV6 + "]:" + port));
      await(
          clustered() ? "ALERTS{alertname='GossipCallsFail', alertstate='firing'}" : "gossip_up",
          "job",
          job);

      assertEquals(401, status(IPV4, IPV4, port, "GET /api/v1/events", "Host: localhost"));
      assertEquals(401, action(IPV4, IPV4, port));
      assertEquals(401, action(IPV6, IPV6, port));
      assertEquals(401, action("127.0.0.6", IPV4, port), "through a sidecar");
      assertEquals(401, action("127.0.0.1", "127.0.0.1", port), "through a local proxy");
      // As with kubectl exec, the command line finds the owner token. It throws if it is refused.
      CommandLine.populateCommand(new AgentApi(), "--web", "127.0.0.1:" + port)
          .post("away", JsonObject.of("durationMillis", 0));
    } finally {
      Processes.kill(prometheus);
      if (application != null) {
        Processes.kill(application);
      }
    }
  }

  private boolean clustered() {
    return !ofKind("ConfigMap").isEmpty();
  }

  /** Runs the manual's application with its file, and with the variables of the manifest. */
  private Process startStorefront() throws IOException {
    Map<String, String> fields =
        Map.of(
            "metadata.name", "storefront-0",
            "metadata.namespace", "default",
            "spec.nodeName", "host",
            "status.podIP", IPV4,
            "metadata.labels['topology.kubernetes.io/zone']", "");
    ProcessBuilder builder =
        ChildJvm.process(
                "-cp",
                ChildJvm.classPath() + File.pathSeparator + configuration,
                "io.vertx.launcher.application.VertxApplication",
                Storefront.class.getName(),
                "-instances",
                "4")
            .inheritIO();
    Map<String, String> environment = builder.environment();
    String volume = at(workload, CONTAINER + "/volumeMounts/0/mountPath").toString();
    String secrets = at(workload, CONTAINER + "/volumeMounts/2/mountPath").toString();
    String logins = at(workload, "/spec/template/spec/volumes/0/secret/items/0/path").toString();
    Files.writeString(folder.resolve(logins), "user.admin=secret");
    for (JsonObject variable : objectsAt(workload, CONTAINER + "/env")) {
      String value;
      if (variable.containsKey("value")) {
        value =
            Pattern.compile("\\$\\((\\w+)\\)")
                .matcher(
                    variable
                        .getString("value")
                        .replace(volume, folder.toString())
                        .replace(secrets, folder.toString()))
                .replaceAll(reference -> environment.get(reference.group(1)));
      } else if (variable.getJsonObject("valueFrom").containsKey("secretKeyRef")) {
        value = KEY;
      } else {
        value = fields.get(at(variable, "/valueFrom/fieldRef/fieldPath").toString());
      }
      environment.put(variable.getString("name"), value);
    }
    return Processes.start(builder);
  }

  /** The kubelet sends its probes to the pod's address. */
  private void awaitProbes() throws Exception {
    for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      JsonObject get = (JsonObject) at(workload, CONTAINER + "/" + probe + "/httpGet");
      awaitOk(containerPort(get.getString("port")), get.getString("path"));
    }
    awaitOk(containerPort("http"), "/members");
    assertTrue(Files.exists(folder.resolve("gossip/keyring")), "the keyring is on the volume");
    assertEquals(
        configuration.endsWith("shared-data"),
        Files.isDirectory(folder.resolve("gossip/raft")),
        "the data directory is on the volume");
  }

  /** A port forward arrives on loopback, and a Service's request at the pod's address. */
  private void checkMountedDashboard() throws Exception {
    int port = containerPort("http");
    String events = "GET /gossip/api/v1/events";
    String service = at(workload, "/metadata/name").toString();
    Map<String, String> addresses =
        Map.of(
            "localhost",
            "127.0.0.1",
            service,
            IPV4,
            service + ".default",
            IPV4,
            service + ".default.svc",
            IPV4,
            service + "." + DOMAIN,
            IPV4);
    for (var name : addresses.entrySet()) {
      String to = name.getValue();
      String host = "Host: " + name.getKey() + ":" + port;
      String origin = "Origin: http://" + name.getKey() + ":" + port;
      // The instances mount the dashboard after the probes succeed, and accept connections in turn.
      for (int instance = 0; instance < 4; instance++) {
        POLL.untilEqual(host, 200, () -> status(to, to, port, events, host, ADMIN));
      }
      assertEquals(200, status(to, to, port, "POST /gossip/api/v1/away", host, origin, ADMIN));
      assertEquals(401, status(to, to, port, events, host));
    }
  }

  private void awaitOk(int port, String path) throws Exception {
    Waiting.until(
        vertx,
        80,
        () ->
            vertx
                .timer(200)
                .compose(due -> http.request(HttpMethod.GET, port, IPV4, path))
                .compose(request -> request.send().map(HttpClientResponse::statusCode))
                .otherwise(0),
        status -> status == 200);
  }

  /** The records that Kubernetes creates for a pod that is not ready. */
  private void publishServices() throws Exception {
    LoopbackDns dns = new LoopbackDns(vertx, "127.0.0.1", 53);
    for (JsonObject service : ofKind("Service")) {
      assertEquals(at(workload, "/spec/template/metadata/labels"), at(service, "/spec/selector"));
      for (JsonObject port : objectsAt(service, "/spec/ports")) {
        assertEquals(containerPort(port.getString("targetPort")), port.getInteger("port"));
      }
      String name = at(service, "/metadata/name").toString();
      if (name.equals(at(workload, "/metadata/name"))) {
        continue; // The application's own Service lists only ready pods.
      }
      assertEquals("None", at(service, "/spec/clusterIP"));
      assertEquals(true, at(service, "/spec/publishNotReadyAddresses"));
      if (clustered() || name.endsWith("-metrics")) {
        dns.host(name + "." + DOMAIN, IPV4, IPV6);
      } else {
        dns.host(name + "." + DOMAIN, IPV4); // The member listens only on status.podIP.
      }
    }
  }

  /** Only the paths of the volumes differ from the manifest. */
  private Vertx startNode() throws Exception {
    String launcherPort = "-Dvertx.eventBus.options.port=" + containerPort("eventbus");
    assertTrue(workload.encode().contains(launcherPort), launcherPort);
    String config =
        at(ofKind("ConfigMap").get(0), "/data/cluster.json")
            .toString()
            .replace("/etc/gossip", folder.toString())
            .replace("/var/lib/orders", folder.toString());
    Files.writeString(folder.resolve("keyring"), JsonArray.of(KEY).encode());
    new BusCertificates(folder).add("node", 100).section("node");
    JsonObject options = new JsonObject(config);
    options.getJsonObject("gossip").put("advertiseHost", IPV6); // stands for GOSSIP_ADVERTISE
    Path file = Files.writeString(folder.resolve("cluster.json"), options.encode());
    System.setProperty("vertx.gossip.config", file.toString());
    return Vertx.builder()
        .withClusterManager(new GossipClusterManager())
        .buildClustered()
        .await(60, TimeUnit.SECONDS);
  }

  /** Only the intervals and the short durations differ from the shipped files. */
  private Process startPrometheus() throws IOException {
    for (String name : List.of("kubernetes.yml", "alerts.yml")) {
      String text = Files.readString(Path.of("deploy/prometheus", name));
      Files.writeString(
          folder.resolve(name), text.replaceAll("(interval|for): (\\d+s|1m)", "$1: 1s"));
    }
    return Processes.start(
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + folder.resolve("kubernetes.yml"),
                "--storage.tsdb.path=" + folder.resolve("samples"),
                "--web.listen-address=127.0.0.1:" + PROMETHEUS_PORT,
                "--log.level=warn")
            .inheritIO());
  }

  private void await(String query, String label, Set<String> expected) throws Exception {
    Waiting.until(vertx, 80, () -> values(query, label).otherwise(Set.of()), expected::equals);
  }

  private Future<Set<String>> values(String query, String label) {
    String path = "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8);
    // The pause leaves the CPU to the node while it starts.
    return vertx
        .timer(200)
        .compose(due -> http.request(HttpMethod.GET, PROMETHEUS_PORT, "127.0.0.1", path))
        .compose(request -> request.send().compose(HttpClientResponse::body))
        .map(
            body ->
                objectsAt(body.toJsonObject(), "/data/result").stream()
                    .map(series -> at(series, "/metric/" + label).toString())
                    .collect(Collectors.toSet()));
  }

  /** The status of a harmless action from a client that claims to be local. */
  private static int action(String from, String to, int port) throws IOException {
    return status(from, to, port, "POST /api/v1/away", "Host: localhost");
  }

  private static int status(String from, String to, int port, String target, String... headers)
      throws IOException {
    String body = target.startsWith("POST") ? "{\"durationMillis\":0}" : "";
    String request =
        "%s HTTP/1.1\r\n%s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(target, String.join("\r\n", headers), body.length(), body);
    try (Socket socket = new Socket(to, port, InetAddress.getAllByName(from)[0], 0)) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      String start = new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
      return Integer.parseInt(start.substring("HTTP/1.1 ".length()));
    }
  }

  private int containerPort(String name) {
    return objectsAt(workload, CONTAINER + "/ports").stream()
        .filter(port -> name.equals(port.getString("name")))
        .findFirst()
        .orElseThrow()
        .getInteger("containerPort");
  }

  private List<JsonObject> ofKind(String pattern) {
    return objects.stream().filter(object -> object.getString("kind").matches(pattern)).toList();
  }
}
