package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.SpeedLimits;
import io.gossip.harness.Poll;
import io.gossip.interop.InstalledProgram;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the files in {@code deploy} without Docker, Kubernetes or systemd, but with their users,
 * mounts, limits, variables and commands. Each peer has its own host.
 */
@Timeout(240)
class DeployedIT {
  private static final Path DEPLOY = Path.of("deploy");
  private static final String NETWORK = "198.18.84."; // reserved for tests (RFC 2544)
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Pattern KNOWN =
      Pattern.compile("is listening on .*, with (\\d+) other members known");
  private static final String KEY = "MTIzNDU2Nzg5MDEyMzQ1Ng==";
  private static final int TERMINATED = 128 + 15;

  @TempDir private Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, Container> containers = new TreeMap<>();
  private NetworkNamespaces hosts;

  @BeforeEach
  void open() throws Exception {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "network namespaces need root and iproute2: " + problem);
    InstalledProgram.assume("wget");
    hosts = new NetworkNamespaces(NETWORK + "1/24");
  }

  @AfterEach
  void close() throws Exception {
    for (Container container : containers.values()) {
      container.agent().close();
    }
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void composeRunsThreePeersThatKeepTheirDataAndLeave() throws Exception {
    Map<String, String> image = DeployFilesTest.image();
    JsonObject services =
        DeployFilesTest.yaml(DEPLOY.resolve("compose.yaml")).get(0).getJsonObject("services");
    Path names = names(List.copyOf(services.fieldNames()));
    for (String name : services.fieldNames()) {
      composed(image, name, services.getJsonObject(name), names).start();
    }
    List<?> check = new JsonArray(image.get("HEALTHCHECK").replaceAll(".*CMD ", "")).getList();
    for (String name : services.fieldNames()) {
      awaitStates(name, Map.of("gossip-1", "alive", "gossip-2", "alive", "gossip-3", "alive"));
      assertEquals(0, containers.get(name).exec(check, folder.resolve("check.txt")), name);
    }

    assertEquals("SIGTERM", image.get("STOPSIGNAL"));
    Agent third = containers.get("gossip-3").agent();
    third.terminate();
    String grace = services.getJsonObject("gossip-3").getString("stop_grace_period");
    assertEquals(TERMINATED, third.exitCode(seconds(grace)));
    for (String line : SpeedLimits.withoutLoadWarnings(third.lines())) {
      assertFalse(line.matches("\\s+at .*|.* (WARN|ERROR) .*"), line);
    }
    assertLoggedOnce(third, "Dashboard is listening on http://0.0.0.0:8080,");
    assertLoggedOnce(third, "gossip-3 is leaving the cluster");
    awaitStates("gossip-1", Map.of("gossip-1", "alive", "gossip-2", "alive", "gossip-3", "left"));
    composed(image, "gossip-3", services.getJsonObject("gossip-3"), names).start();
    assertEquals("2", containers.get("gossip-3").agent().await(KNOWN, PATIENCE).group(1));
    awaitStates("gossip-1", Map.of("gossip-1", "alive", "gossip-2", "alive", "gossip-3", "alive"));
  }

  private Container composed(Map<String, String> image, String name, JsonObject service, Path names)
      throws Exception {
    assertTrue(service.getBoolean("read_only"));
    assertEquals(new JsonArray().add("/tmp"), service.getJsonArray("tmpfs"));
    String[] volume = service.getJsonArray("volumes").getString(0).split(":", -1);
    List<?> command = service.getJsonArray("command").getList();
    String[] words = command.stream().map(String.class::cast).toArray(String[]::new);
    Container container =
        Container.of(image, hosts, name, root(), words)
            .volume(folder.resolve(volume[0]), volume[1])
            .mount(names, "/etc/hosts:ro");
    assertTrue(service.getJsonObject("environment").containsKey("GOSSIP_ENCRYPT"));
    container.environment.put("GOSSIP_ENCRYPT", KEY);
    containers.put(name, container);
    return container;
  }

  @Test
  void podsBecomeReadyWithinTheirMemoryAndLeaveBeforeTheyEnd() throws Exception {
    List<JsonObject> objects = DeployFilesTest.yaml(DEPLOY.resolve("kubernetes/gossip.yaml"));
    JsonObject pod =
        DeployFilesTest.kind(objects, "StatefulSet")
            .getJsonObject("spec")
            .getJsonObject("template")
            .getJsonObject("spec");
    JsonObject spec = pod.getJsonArray("containers").getJsonObject(0);
    Path config = Files.createDirectories(folder.resolve("config"));
    JsonObject mapped = DeployFilesTest.kind(objects, "ConfigMap").getJsonObject("data");
    Files.writeString(config.resolve("agent.json"), mapped.getString("agent.json"));
    List<String> pods = List.of("gossip-0", "gossip-1");
    Path names = names(pods);
    for (String name : pods) {
      podded(name, pod, spec, config, names).start();
    }
    String limit = spec.getJsonObject("resources").getJsonObject("limits").getString("memory");
    for (String name : pods) {
      awaitStates(name, Map.of("gossip-0", "alive", "gossip-1", "alive"));
      for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
        String path = spec.getJsonObject(probe).getJsonObject("httpGet").getString("path");
        assertEquals(200, get(name, path).statusCode(), probe);
      }
      assertEquals(200, get(name, "/metrics").statusCode());
      assertEquals(401, get(name, "/api/v1/events").statusCode());
      long peak = containers.get(name).peakMegabytes();
      assertTrue(peak < megabytes(limit), name + " took " + peak + " MB of " + limit);
    }

    List<?> leave =
        spec.getJsonObject("lifecycle")
            .getJsonObject("preStop")
            .getJsonObject("exec")
            .getJsonArray("command")
            .getList();
    Container last = containers.get("gossip-1");
    Path said = folder.resolve("leave.txt");
    assertEquals(0, last.exec(leave, said), () -> read(said));
    awaitStates("gossip-0", Map.of("gossip-0", "alive", "gossip-1", "left"));
    last.agent().terminate();
    Duration grace = Duration.ofSeconds(pod.getInteger("terminationGracePeriodSeconds"));
    assertEquals(TERMINATED, last.agent().exitCode(grace));
    assertLoggedOnce(last.agent(), "gossip-1 is leaving the cluster");
  }

  private static void assertLoggedOnce(Agent agent, String text) throws Exception {
    List<String> log = agent.lines();
    assertEquals(1, log.stream().filter(line -> line.contains(text)).count(), log::toString);
  }

  private Container podded(String name, JsonObject pod, JsonObject spec, Path config, Path names)
      throws Exception {
    List<?> args = spec.getJsonArray("args").getList();
    String[] words = args.stream().map(String.class::cast).toArray(String[]::new);
    Container container = Container.of(DeployFilesTest.image(), hosts, name, root(), words);
    int user = pod.getJsonObject("securityContext").getInteger("runAsUser");
    assertEquals(DeployFilesTest.image().get("USER"), user + ":" + user);
    Map<String, String> fields =
        Map.of(
            "metadata.name",
            name,
            "status.podIP",
            containerAddress(name),
            "metadata.labels['topology.kubernetes.io/zone']",
            "east");
    for (JsonObject variable : DeployFilesTest.objects(spec.getJsonArray("env"))) {
      JsonObject from = variable.getJsonObject("valueFrom");
      container.environment.put(
          variable.getString("name"),
          from.containsKey("fieldRef")
              ? fields.get(from.getJsonObject("fieldRef").getString("fieldPath"))
              : KEY);
    }
    String limit = spec.getJsonObject("resources").getJsonObject("limits").getString("memory");
    container.environment.put("JAVA_TOOL_OPTIONS", "-XX:MaxRAM=" + megabytes(limit) + "m");
    for (JsonObject mount : DeployFilesTest.objects(spec.getJsonArray("volumeMounts"))) {
      String path = mount.getString("mountPath");
      switch (mount.getString("name")) {
        case "config" -> container.mount(config, path + ":ro");
        case "data" -> container.volume(folder.resolve("data-" + name), path);
        default -> assertEquals("/tmp", path);
      }
    }
    containers.put(name, container.temporary("size=64m").mount(names, "/etc/hosts:ro"));
    return container;
  }

  @Test
  void theSystemdServiceRunsUnprivilegedAndStopsCleanly() throws Exception {
    Map<String, String> unit =
        Files.readAllLines(DEPLOY.resolve("systemd/gossip.service")).stream()
            .filter(line -> line.matches("[A-Za-z]+=.*"))
            .map(line -> line.split("=", 2))
            .collect(Collectors.toMap(each -> each[0], each -> each[1], (one, more) -> one));
    Path names = names(List.of("host"));
    Container service = new Container(hosts, "host", root(), "61234", unit.get("WorkingDirectory"));
    containers.put("host", service);
    for (String word : unit.get("ExecStart").split(" ", -1)) {
      service.command.add(word.equals("/usr/bin/java") ? "java" : word);
    }
    String state = "/var/lib/" + unit.get("StateDirectory");
    String runtime = "/run/" + unit.get("RuntimeDirectory");
    service.environment.putAll(Map.of("STATE_DIRECTORY", state, "RUNTIME_DIRECTORY", runtime));
    service.environment.put("GOSSIP_ENCRYPT", KEY);
    service
        .volume(folder.resolve("state"), state)
        .volume(folder.resolve("runtime"), runtime)
        .mount(Path.of(System.getProperty("gossip.jar")), "/opt/gossip/gossip.jar:ro")
        .mount(Path.of("conf/lan.json").toAbsolutePath(), "/etc/gossip/agent.json:ro")
        .mount(names, "/etc/hosts:ro");
    service.start().await(KNOWN, PATIENCE);
    List<String> command = new ArrayList<>(service.command.subList(0, 1));
    command.addAll(List.of("-jar", "/opt/gossip/gossip.jar", "leave", "--web", "127.0.0.1:8080"));
    Path said = folder.resolve("leave.txt");
    assertEquals(0, service.exec(command, said), () -> read(said));
    service.agent().terminate();
    int code = service.agent().exitCode(Duration.ofSeconds(30));
    assertEquals(unit.get("SuccessExitStatus"), String.valueOf(code));
    assertTrue(Files.exists(folder.resolve("state/gossip.db")));
  }

  /**
   * Connects these hosts, and returns a hosts file that lists each, and all under the name gossip.
   */
  private Path names(List<String> containerNames) throws Exception {
    StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
    for (String name : containerNames) {
      hosts.host(name);
      String address = containerAddress(name);
      hosts.address(name, address + "/24");
      lines.append(address).append(' ').append(name).append(" gossip\n");
    }
    return Files.writeString(folder.resolve("hosts"), lines);
  }

  private static String containerAddress(String name) {
    char last = name.charAt(name.length() - 1);
    return NETWORK + (Character.isDigit(last) ? 10 + last - '0' : 9);
  }

  private Path root() throws IOException {
    return Files.createTempDirectory(folder, "root");
  }

  private HttpResponse<String> get(String name, String path) throws Exception {
    return http.send(request(name, path).build(), HttpResponse.BodyHandlers.ofString());
  }

  private static HttpRequest.Builder request(String name, String path) {
    URI page = URI.create("http://" + containerAddress(name) + ":8080" + path);
    return HttpRequest.newBuilder(page).timeout(Duration.ofSeconds(5));
  }

  /** Reads the owner token in the container if the agent asks for it. */
  private HttpResponse<String> getAsOwner(String name, String path) throws Exception {
    HttpResponse<String> anonymous = get(name, path);
    if (anonymous.statusCode() != 401) {
      return anonymous;
    }
    Path token = folder.resolve("token.txt");
    String file = new JsonObject(anonymous.body()).getString("tokenFile");
    assertEquals(0, containers.get(name).exec(List.of("cat", file), token));
    return http.send(
        request(name, path).header("Authorization", "Bearer " + read(token).strip()).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private void awaitStates(String name, Map<String, String> wanted) throws Exception {
    new Poll(PATIENCE, 100).untilEqual("the view of " + name, wanted, () -> states(name));
  }

  private Map<String, String> states(String name) throws Exception {
    try {
      HttpResponse<String> answer = getAsOwner(name, "/api/v1/members");
      return answer.statusCode() != 200
          ? Map.of("status", answer.statusCode() + answer.body())
          : DeployFilesTest.objects(new JsonObject(answer.body()).getJsonArray("members")).stream()
              .collect(Collectors.toMap(m -> m.getString("name"), m -> m.getString("state")));
    } catch (IOException e) {
      return Map.of("problem", e.toString()); // not started yet
    }
  }

  private static Duration seconds(String text) {
    return Duration.parse("PT" + text);
  }

  private static long megabytes(String quantity) {
    assertTrue(quantity.endsWith("Mi"), quantity);
    return Long.parseLong(quantity.substring(0, quantity.length() - 2));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
