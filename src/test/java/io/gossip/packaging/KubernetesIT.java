package io.gossip.packaging;

import static io.gossip.packaging.YamlFile.at;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.integration.cluster.eventbus.BusCertificates;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.LoopbackPeers;
import io.gossip.soak.Release;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applies {@code deploy/kubernetes} to a real API server, with the commands in those files. */
@Timeout(240)
class KubernetesIT {
  private static final Pattern COMMAND = Pattern.compile("#   (kubectl (?:.*\\\\\n# +)*.*)");
  private static final String GROUP = "deploy/kubernetes";
  private static final String CLUSTERED = "deploy/kubernetes/clustered/vertx.yaml";
  private static final String DURABLE = "deploy/kubernetes/clustered/statefulset.yaml";
  private static final String MEMBER = "deploy/kubernetes/member/storefront.yaml";
  private static final String SHARED_DATA = "deploy/kubernetes/shared-data/storefront.yaml";

  private static final Set<String> ORDERS = Set.of("orders-0", "orders-1", "orders-2");

  @TempDir private static Path folder;
  private static ControlPlane cluster;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(
        ControlPlane.installed(), "Kubernetes (kube-apiserver, kubectl, etcd) is not installed");
    new BusCertificates(folder).add("node", 100).section("node");
    cluster = new ControlPlane(Files.createDirectory(folder.resolve("cluster")));
  }

  @AfterAll
  static void end() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** The pods must find each other before they are ready, and need no forbidden privilege. */
  @Test
  void theClusterStartsAtOnceAndItsSeedsResolveBeforeTheyAreReady() throws Exception {
    kubectl("create namespace group");
    kubectl("label namespace group pod-security.kubernetes.io/enforce=restricted");
    String key = apply("group", GROUP).getString("key");
    assertEquals(32, Base64.getDecoder().decode(key).length);
    Set<String> three = Set.of("gossip-0", "gossip-1", "gossip-2");
    await(three, () -> names("group", "pods"));

    String node = "{apiVersion: v1, kind: Node, metadata: {name: host}}";
    kubectl("create -f - <<<'" + node + "'");
    for (String pod : three) {
      bind("group", pod, "host");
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

  @Test
  void theMemberApplicationStartsAllPodsWithTheKeyOfItsSecret() throws Exception {
    kubectl("create namespace storefront");
    kubectl("label namespace storefront pod-security.kubernetes.io/enforce=restricted");
    JsonObject secret = apply("storefront", MEMBER);
    await(3, () -> names("storefront", "pods").size());
    assertEquals(3, names("storefront", "persistentvolumeclaims").size());
    JsonObject reference =
        new JsonObject(kubectl("get pod storefront-0 -o 'jsonpath={..secretKeyRef}'"));
    assertEquals(Set.of(reference.getString("name")), names("storefront", "secrets"));
    assertEquals(
        32, Base64.getDecoder().decode(secret.getString(reference.getString("key"))).length);
  }

  /** No pod becomes ready here, as after a full restart. */
  @Test
  void theMemberWithSharedDataStartsTheExpectedPodsWithRoomForTheData() throws Exception {
    kubectl("create namespace data");
    kubectl("label namespace data pod-security.kubernetes.io/enforce=restricted");
    apply("data", SHARED_DATA);
    await(4, () -> names("data", "pods").size());
    String replicas = "get pod storefront-0 -o 'jsonpath={..env[?(@.name==\"REPLICAS\")].value}'";
    assertEquals(
        names("data", "persistentvolumeclaims").size(), Integer.parseInt(kubectl(replicas)));

    long data =
        YamlFile.documents(Path.of("conf/shared-data/vertx-gossip.yaml"))
            .get(0)
            .getLong("maxDataBytes");
    JsonObject set = items("data", "statefulsets").findFirst().orElseThrow();
    assertTrue(set.encode().contains("-XX:MaxRAMPercentage=50"));
    assertTrue(
        4 * data <= gibibytes(set, "/spec/template/spec/containers/0/resources/limits/memory"));
    assertTrue(
        3 * data < gibibytes(set, "/spec/volumeClaimTemplates/0/spec/resources/requests/storage"));
  }

  /** The test plays the kubelet, for a guard that is ready once a pod has shared data. */
  @Test
  void theManifestWithSharedDataReplacesThatOfAMember() throws Exception {
    kubectl("create namespace enable");
    apply("enable", MEMBER);
    await(3, () -> names("enable", "pods").size());
    setReady(true, "storefront-0", "storefront-1", "storefront-2");
    List<String> steps =
        Files.readAllLines(Path.of(SHARED_DATA)).stream()
            .filter(line -> line.startsWith("# kubectl "))
            .map(line -> line.substring(2))
            .toList();
    String apply = commands(SHARED_DATA).get(1);

    assertEquals(1, cluster.shell(apply).exitCode(), "the deletion is needed");
    run(steps.get(0));
    run(apply);
    run(steps.get(1));
    Path log = folder.resolve("enable.log");
    rollOutWithReadyPods("deploy/kubernetes/clustered/rollout.sh storefront", log);

    assertEquals("3 3 3", kubectl("get pods -o 'jsonpath={..env[?(@.name==\"REPLICAS\")].value}'"));
    assertEquals(
        2, Files.readAllLines(log).stream().filter(line -> line.startsWith("Evicted")).count());
  }

  /** The test plays the scheduler. */
  @Test
  void eachPodLearnsTheZoneOfItsHost() throws Exception {
    kubectl("create namespace zones");
    apply("zones", DURABLE);
    run("kubectl apply --server-side -f " + CLUSTERED + " -f " + GROUP + " -f " + MEMBER);
    String label = "topology.kubernetes.io/zone";
    kubectl(
        "create -f - <<<'{apiVersion: v1, kind: Node, metadata: {name: east-1, labels: {%s: east}}}'"
            .formatted(label));
    for (String application : List.of("orders", "shop", "gossip", "storefront")) {
      String pods = "pods -l app.kubernetes.io/name=" + application;
      await(3, () -> names("zones", pods).size());
      String name = names("zones", pods).iterator().next();
      bind("zones", name, "east-1");
      JsonObject pod = new JsonObject(kubectl("get pod " + name + " -o json"));
      assertEquals(label, at(pod, "/spec/topologySpreadConstraints/0/topologyKey"));
      assertEquals("east", ((JsonObject) at(pod, "/metadata/labels")).getString(label));
      assertEquals(
          "metadata.labels['" + label + "']",
          kubectl(
              "get pod %s -o 'jsonpath={..env[?(@.name==\"ZONE\")]..fieldPath}'".formatted(name)));
    }
  }

  private static void bind(String namespace, String pod, String node) throws Exception {
    JsonObject binding =
        JsonObject.of("apiVersion", "v1", "kind", "Binding", "metadata", JsonObject.of("name", pod))
            .put("target", JsonObject.of("kind", "Node", "name", node));
    kubectl(
        "create --raw /api/v1/namespaces/%s/pods/%s/binding -f - <<<'%s'"
            .formatted(namespace, pod, binding.encode()));
  }

  /** No pod becomes ready here, as after a full restart, and all three must still be created. */
  @Test
  void theDurableApplicationStartsAllPodsWithAVolumeEach() throws Exception {
    kubectl("create namespace orders");
    kubectl("label namespace orders pod-security.kubernetes.io/enforce=restricted");
    apply("orders", DURABLE);
    await(ORDERS, () -> names("orders", "pods -l app.kubernetes.io/name=orders"));
    assertEquals(
        Set.of("data-orders-0", "data-orders-1", "data-orders-2"),
        names("orders", "persistentvolumeclaims"));
  }

  /** The test plays the kubelet. {@code ClientIncidentsIT} tests the guard's probe itself. */
  @Test
  void rolloutsAndEvictionsWaitWhileTheyWouldCostTheQuorum() throws Exception {
    kubectl("create namespace rollout");
    apply("rollout", DURABLE);
    await(4, () -> names("rollout", "pods").size());
    String guard =
        names("rollout", "pods -l app.kubernetes.io/name=orders-guard").iterator().next();
    setReady(true, "orders-0", "orders-1", "orders-2", guard);
    awaitBudget(4, 1);

    // A voter cannot write: its pod stays in service.
    setReady(false, guard);
    awaitBudget(3, 0);
    assertEvictionWaits("orders-1");

    // A voter is down when the rollout begins, and the guard has not noticed yet.
    setReady(false, "orders-0");
    setReady(true, guard);
    awaitBudget(3, 0);
    assertEvictionWaits("orders-2");
    kubectl("rollout restart statefulset/orders");
    Path log = folder.resolve("rollout.log");
    Process rollout = cluster.start("exec deploy/kubernetes/clustered/rollout.sh orders", log);
    try {
      awaitRollout(log, "orders-0", "one of: orders-1 orders-2");

      // The new pod is ready, but its voter does not count yet.
      setReady(false, guard);
      setReady(true, "orders-0");
      awaitBudget(3, 0);
      assertEvictionWaits("orders-1");

      setReady(true, guard);
      // The budget may open while the script tries either pod.
      await(
          2,
          () ->
              Files.readAllLines(log).stream()
                  .filter(line -> line.startsWith("Evicted"))
                  .toList()
                  .size());
      String second = Files.readString(log).contains("Evicted orders-1") ? "orders-1" : "orders-2";
      String third = second.equals("orders-1") ? "orders-2" : "orders-1";
      awaitRollout(log, "orders-0 " + second, "one of: " + third);
      setReady(true, second);
      awaitRollout(log, "orders-0 orders-1 orders-2", "become ready");
      setReady(true, third);
      Processes.awaitSuccess(rollout, 60, log);
    } finally {
      rollout.destroyForcibly();
    }
  }

  @Test
  void theManifestsCanBeAppliedOverThoseOfTheLatestRelease() throws Exception {
    String files =
        "gossip.yaml clustered/vertx.yaml clustered/statefulset.yaml member/storefront.yaml";
    applyRelease("over-release", files);
    assertAppliesCleanly(files);
    applyRelease("over-shared-data", "shared-data/storefront.yaml");
    assertAppliesCleanly("shared-data/storefront.yaml");
  }

  private static void assertAppliesCleanly(String files) throws Exception {
    String output =
        kubectl("apply --server-side " + files.replaceAll("\\S+", "-f " + GROUP + "/$0"));
    assertFalse(output.contains("Warning"), output);
  }

  @Test
  void theRolloutReplacesOnlyTheOutdatedPodsOfItsStatefulSet() throws Exception {
    String rollout = "deploy/kubernetes/clustered/rollout.sh orders";
    applyRelease("upgrade", "clustered/statefulset.yaml");
    await(ORDERS, () -> names("upgrade", "pods -l app.kubernetes.io/name=orders"));
    setReady(true, "orders-0", "orders-1", "orders-2");

    kubectl("patch statefulset orders -p 'spec: {updateStrategy: {type: RollingUpdate}}'");
    Processes.Result refused = cluster.shell(rollout);
    assertEquals(1, refused.exitCode(), refused.output());
    run(
        refused
            .output()
            .lines()
            .filter(line -> line.startsWith("kubectl"))
            .findFirst()
            .orElseThrow());

    assertAppliesCleanly("clustered/statefulset.yaml");
    kubectl("rollout restart statefulset/orders");
    // Another workload's pod has the same name label, and a revision of its own.
    kubectl(
        "run other --image=other -l app.kubernetes.io/name=orders,controller-revision-hash=other");
    String other = kubectl("get pod other -o 'jsonpath={.metadata.uid}'");
    rollOutWithReadyPods(rollout, folder.resolve("upgrade.log"));
    assertTrue(Files.readString(folder.resolve("upgrade.log")).contains("All 3 pods of orders"));
    assertEquals(other, kubectl("get pod other -o 'jsonpath={.metadata.uid}'"));
    assertTrue(run(rollout).startsWith("No pod of orders was replaced"));
  }

  private static void rollOutWithReadyPods(String command, Path log) throws Exception {
    Process rollout = cluster.start("exec " + command, log);
    try {
      await(
          false,
          () -> {
            // The test plays the kubelet. A pod may be replaced between the list and the patch.
            cluster.shell("kubectl get pods -o name | xargs kubectl patch " + readiness(true));
            return rollout.isAlive();
          });
      assertEquals(0, rollout.exitValue(), Files.readString(log));
    } finally {
      rollout.destroyForcibly();
    }
  }

  private static void applyRelease(String namespace, String files) throws Exception {
    String release = Release.LATEST;
    assumeTrue(
        InstalledProgram.succeeds("git", "cat-file", "-e", release + "^{commit}"),
        "needs a Git clone that contains " + release);
    kubectl("create namespace " + namespace);
    kubectl("config set-context --current --namespace=" + namespace);
    String documents =
        files.replaceAll("\\S+", "git show " + release + ":" + GROUP + "/$0; echo ---;");
    run("{ " + documents + " } | kubectl apply --server-side -f -");
  }

  private static void setReady(boolean ready, String... pods) throws Exception {
    kubectl("patch pod " + String.join(" ", pods) + " " + readiness(ready));
  }

  /** The arguments of {@code kubectl patch} that set a pod's readiness. */
  private static String readiness(boolean ready) {
    String patch =
        "status: {phase: Running, conditions: [{type: Ready, status: \"%s\"}]}"
            .formatted(ready ? "True" : "False");
    return "--subresource=status --type=merge -p '" + patch + "'";
  }

  private static void awaitBudget(int healthy, int allowed) throws Exception {
    String status = "'jsonpath={.status.currentHealthy} {.status.disruptionsAllowed}'";
    await(healthy + " " + allowed, () -> kubectl("get pdb orders -o " + status));
  }

  private static void assertEvictionWaits(String pod) throws Exception {
    JsonObject eviction =
        JsonObject.of(
            "apiVersion", "policy/v1", "kind", "Eviction", "metadata", JsonObject.of("name", pod));
    String answer =
        cluster
            .shell(
                "kubectl create --raw /api/v1/namespaces/rollout/pods/%s/eviction -f - <<<'%s'"
                    .formatted(pod, eviction.encode()))
            .output();
    assertTrue(answer.contains("would violate the pod's disruption budget"), answer);
  }

  /** Waits until the script is waiting, and exactly these pods have been replaced. */
  private static void awaitRollout(Path log, String replaced, String waitingFor) throws Exception {
    await(
        waitingFor,
        () -> {
          String output = Files.readString(log).strip();
          return output.endsWith(waitingFor) ? waitingFor : output;
        });
    String restarted =
        "'go-template={{range .items}}{{if .metadata.annotations}}{{.metadata.name}} {{end}}{{end}}'";
    await(replaced, () -> kubectl("get pods -o " + restarted).strip());
  }

  @Test
  void theManualsKeyRotationKeepsRestartedAndRunningPeersConnected() throws Exception {
    kubectl("create namespace keys");
    String keyring = apply("keys", DURABLE).getString("keyring");
    String oldKey = new JsonArray(keyring).getString(0);
    String newKey = Base64.getEncoder().encodeToString(new byte[32]);
    LoopbackPeers peers = new LoopbackPeers();
    try {
      KeyRotation pods = new KeyRotation(peers, folder);
      pods.rollOut(keyring);
      for (String line : Files.readAllLines(Path.of("src/main/asciidoc/kubernetes.adoc"))) {
        if (line.startsWith("kubectl patch secret")) {
          run(
              line.replace("\"NEW\\", "\"" + newKey + "\\")
                  .replace("\"OLD\\", "\"" + oldKey + "\\"));
          keyring = secret("keys").getString("keyring");
          pods.rollOut(keyring);
        }
      }
    } finally {
      peers.close();
    }
    assertEquals(JsonArray.of(newKey), new JsonArray(keyring));
  }

  @Test
  void theDataFitsInTheHeapAndOnTheVolumeAndOnlyThePodReadsItsKeyring() throws Exception {
    kubectl("create namespace sizes");
    apply("sizes", DURABLE);
    run("kubectl apply --server-side -f " + CLUSTERED);
    for (JsonObject workload : items("sizes", "statefulsets,deployments").toList()) {
      String name = workload.getJsonObject("metadata").getString("name");
      assertEquals(10001, at(workload, "/spec/template/spec/securityContext/fsGroup"), name);
      Object mode =
          ((JsonArray) at(workload, "/spec/template/spec/volumes"))
              .stream()
                  .map(volume -> JsonPointer.from("/secret/defaultMode").queryJson(volume))
                  .filter(Objects::nonNull)
                  .findFirst()
                  .orElseThrow();
      assertEquals(Integer.parseInt("440", 8), mode, name);
      if (!name.endsWith("-guard")) {
        String config = kubectl("get configmap " + name + " -o 'jsonpath={.data.cluster\\.json}'");
        long data = new JsonObject(config).getLong("maxDataBytes");
        long memory =
            gibibytes(workload, "/spec/template/spec/containers/0/resources/limits/memory");
        assertTrue(workload.encode().contains("-XX:MaxRAMPercentage=50"), name);
        assertTrue(data <= memory / 4, name);
        if (name.equals("orders")) {
          String size = "/spec/volumeClaimTemplates/0/spec/resources/requests/storage";
          assertTrue(3 * data <= gibibytes(workload, size));
        }
      }
    }
  }

  private static long gibibytes(JsonObject object, String pointer) {
    return Long.parseLong(at(object, pointer).toString().replace("Gi", "")) << 30;
  }

  /** A client that merges by port numbers loses one of TCP and UDP. */
  @Test
  void aLaterChangeOfThePortKeepsTcpAndUdp() throws Exception {
    Map<String, String> services =
        Map.of(
            GROUP,
            "gossip",
            CLUSTERED,
            "shop-cluster",
            DURABLE,
            "orders-cluster",
            MEMBER,
            "storefront-cluster",
            SHARED_DATA,
            "storefront-cluster");
    List<String> manifests = List.of(GROUP, CLUSTERED, DURABLE, MEMBER, SHARED_DATA);
    for (String files : manifests) {
      String service = services.get(files);
      String namespace = "later-" + manifests.indexOf(files);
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
      assertEquals(
          !files.contains("clustered")
              ? Set.of("TCP 7950", "UDP 7950")
              : Set.of("TCP 7950", "UDP 7950", "TCP 15701"),
          ports(ports),
          files);
    }
  }

  /** Runs the commands in a file's header, and returns the Secret that they create. */
  private static JsonObject apply(String namespace, String files) throws Exception {
    kubectl("config set-context --current --namespace=" + namespace);
    for (String command : commands(files)) {
      String said = run(command.replace("--from-file=secrets", "--from-file=" + folder));
      assertFalse(said.contains("Warning"), said);
    }
    return secret(namespace);
  }

  private static JsonObject secret(String namespace) throws Exception {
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
    Processes.Result result = cluster.shell(line);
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

  /** The endpoints of a Service in the namespace {@code group}. */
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
    new Poll(Duration.ofSeconds(60), 100).untilEqual("the control plane", expected, seen);
  }
}
