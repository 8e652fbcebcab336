package io.gossip.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.interop.InstalledProgram;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real API server takes what is under deploy/kubernetes, by the commands that stand in the files.
 */
@Timeout(240)
class KubernetesIT {
  private static final Pattern COMMAND = Pattern.compile("#   (kubectl (?:.*\\\\\n# +)*.*)");
  private static final String GROUP = "deploy/kubernetes";
  private static final String CLUSTERED = "deploy/kubernetes/clustered/vertx.yaml";
  private static final String DURABLE = "deploy/kubernetes/clustered/statefulset.yaml";

  @TempDir private static Path folder;
  private static ControlPlane cluster;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(
        ControlPlane.installed(), "Kubernetes (kube-apiserver, kubectl, etcd) is not installed");
    cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
  }

  @AfterAll
  static void end() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Pods that have to find each other before they are ready, with no right that is refused. */
  @Test
  void theGroupStartsAtOnceAndItsSeedsAreKnownBeforeTheyAreReady() throws Exception {
    kubectl("create namespace group");
    kubectl("label namespace group pod-security.kubernetes.io/enforce=restricted");
    String key = apply("group", GROUP).getString("key");
    assertEquals(32, Base64.getDecoder().decode(key).length);
    Set<String> three = Set.of("gossip-0", "gossip-1", "gossip-2");
    await(three, () -> names("group", "pods"));

    String node = "{apiVersion: v1, kind: Node, metadata: {name: host}}";
    kubectl("create -f - <<<'" + node + "'");
    for (String pod : three) {
      String binding =
          "{\"apiVersion\": \"v1\", \"kind\": \"Binding\", \"metadata\": {\"name\": \"%s\"},"
              + " \"target\": {\"kind\": \"Node\", \"name\": \"host\"}}";
      String path = "/api/v1/namespaces/group/pods/" + pod + "/binding";
      kubectl("create --raw " + path + " -f - <<<'" + binding.formatted(pod) + "'");
      status(pod, false);
    }
    await(
        Set.of("198.18.0.0", "198.18.0.1", "198.18.0.2"),
        () -> addresses("gossip", endpoint -> true));
    assertEquals(Set.of("TCP 7946", "UDP 7946"), ports(slice("gossip").getJsonArray("ports")));

    status("gossip-1", true);
    await(
        Set.of("198.18.0.1"),
        () -> addresses("gossip-web", end -> end.getJsonObject("conditions").getBoolean("ready")));
  }

  private static void status(String pod, boolean ready) throws Exception {
    String address = "198.18.0." + pod.charAt(pod.length() - 1);
    JsonObject condition =
        new JsonObject().put("type", "Ready").put("status", ready ? "True" : "False");
    JsonObject status =
        new JsonObject()
            .put("phase", "Running")
            .put("podIP", address)
            .put("podIPs", new JsonArray().add(new JsonObject().put("ip", address)))
            .put("conditions", new JsonArray().add(condition));
    String patch = new JsonObject().put("status", status).encode();
    kubectl("-n group patch pod " + pod + " --subresource=status --type=merge -p '" + patch + "'");
  }

  @Test
  void theClusteredApplicationStarts() throws Exception {
    kubectl("create namespace shop");
    String ring = apply("shop", CLUSTERED).getString("keyring");
    assertEquals(32, Base64.getDecoder().decode(new JsonArray(ring).getString(0)).length);
    await(3, () -> names("shop", "pods").size());
  }

  /** No pod becomes ready here, as after a full restart, and all three must still be created. */
  @Test
  void theDurableApplicationStartsAllPodsWithAVolumeEach() throws Exception {
    kubectl("create namespace orders");
    kubectl("label namespace orders pod-security.kubernetes.io/enforce=restricted");
    apply("orders", DURABLE);
    await(Set.of("orders-0", "orders-1", "orders-2"), () -> names("orders", "pods"));
    assertEquals(
        Set.of("data-orders-0", "data-orders-1", "data-orders-2"),
        names("orders", "persistentvolumeclaims"));
  }

  /** A client that merges by port numbers loses one of TCP and UDP. */
  @Test
  void aLaterChangeOfThePortKeepsTcpAndUdp() throws Exception {
    Map<String, String> services =
        Map.of(GROUP, "gossip", CLUSTERED, "shop-cluster", DURABLE, "orders-cluster");
    for (String files : List.of(GROUP, CLUSTERED, DURABLE)) {
      String service = services.get(files);
      String namespace = "later-" + service;
      kubectl("create namespace " + namespace);
      apply(namespace, files);
      Path changed = Files.createDirectory(folder.resolve(namespace));
      String text = Files.readString(manifest(files)).replace("7946", "7950");
      Files.writeString(changed.resolve("changed.yaml"), text);
      List<String> commands = commands(files);
      String again = commands.get(commands.size() - 1).replace(files, changed.toString());
      assertFalse(again.contains(files), again);
      run(again);
      JsonObject after =
          new JsonObject(kubectl("-n " + namespace + " get service " + service + " -o json"));
      JsonArray ports = after.getJsonObject("spec").getJsonArray("ports");
      assertEquals(Set.of("TCP 7950", "UDP 7950"), ports(ports), files);
    }
  }

  /** Does what the head of a file says; returns the secret that it makes. */
  private static JsonObject apply(String namespace, String files) throws Exception {
    kubectl("config set-context --current --namespace=" + namespace);
    for (String command : commands(files)) {
      String said = run(command);
      assertFalse(said.contains("Warning"), said);
    }
    JsonObject secret =
        items(namespace, "secrets").findFirst().orElseThrow().getJsonObject("data").copy();
    secret.forEach(
        entry ->
            entry.setValue(
                new String(Base64.getDecoder().decode((String) entry.getValue()), UTF_8)));
    return secret;
  }

  private static List<String> commands(String files) throws Exception {
    List<String> commands =
        COMMAND
            .matcher(Files.readString(manifest(files)))
            .results()
            .map(found -> found.group(1).replaceAll("\\\\\n# +", "").replaceAll(" {2,}\\(.*", ""))
            .toList();
    assertEquals(2, commands.size(), "a secret, then the files: " + commands);
    return commands;
  }

  private static Path manifest(String files) throws Exception {
    try (Stream<Path> found = Files.walk(Path.of(files), 1)) {
      return found.filter(Files::isRegularFile).findFirst().orElseThrow();
    }
  }

  private static String kubectl(String words) throws Exception {
    return run("kubectl " + words);
  }

  private static String run(String line) throws Exception {
    InstalledProgram.Result result = cluster.shell(line);
    assertEquals(0, result.exitCode(), () -> line + "\n" + result.output());
    return result.output();
  }

  private static Stream<JsonObject> items(String namespace, String kind) throws Exception {
    JsonObject list = new JsonObject(kubectl("-n " + namespace + " get " + kind + " -o json"));
    return list.getJsonArray("items").stream().map(JsonObject.class::cast);
  }

  private static Set<String> names(String namespace, String kind) throws Exception {
    return items(namespace, kind)
        .map(item -> item.getJsonObject("metadata").getString("name"))
        .collect(Collectors.toSet());
  }

  /** Where clients of a service in the namespace {@code group} are led to. */
  private static JsonObject slice(String service) throws Exception {
    return items("group", "endpointslices -l kubernetes.io/service-name=" + service)
        .findFirst()
        .orElseThrow();
  }

  private static Set<String> addresses(String service, Predicate<JsonObject> which)
      throws Exception {
    JsonArray endpoints = slice(service).getJsonArray("endpoints");
    return endpoints == null
        ? Set.of()
        : endpoints.stream()
            .map(JsonObject.class::cast)
            .filter(which)
            .map(endpoint -> endpoint.getJsonArray("addresses").getString(0))
            .collect(Collectors.toSet());
  }

  private static Set<String> ports(JsonArray ports) {
    return ports.stream()
        .map(JsonObject.class::cast)
        .map(port -> port.getString("protocol") + " " + port.getInteger("port"))
        .collect(Collectors.toSet());
  }

  private static <T> void await(T expected, Callable<T> seen) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    T last = seen.call();
    while (!last.equals(expected) && System.nanoTime() < end) {
      Thread.sleep(100);
      last = seen.call();
    }
    assertEquals(expected, last);
  }
}
