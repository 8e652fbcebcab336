package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Owner;
import io.gossip.cli.Jar;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs agents in the encrypted LAN pool of a real Consul server and client. */
@Timeout(240)
class ConsulIT {
  private static final String KEY = "cg8StVXbQJ0gPvMd9o7yrg==";
  private static final String NEXT_KEY = "T9jncgl9mbLus+baTTa7qw==";
  private static final String SEED = "127.0.0.1:8301";
  private static final String CONSUL_API = "http://127.0.0.1:8500/v1/";
  private static final List<String> SERF_STATES =
      List.of("none", "alive", "leaving", "left", "failed");

  /** The last byte of each process's loopback address. */
  private static final int SERVER = 1;

  private static final int CLIENT = 2;
  private static final int ADMITTED = 11;
  private static final int FIRST_REFUSED = 12;
  private static final int SECOND_REFUSED = 13;

  @TempDir private Path folder;
  private Path consul;
  private Path curl;
  private LoopbackNamespace network;

  @Test
  void consulAdmitsAgentsOfItsDatacenterAndRefusesOthers() throws Exception {
    consul = InstalledProgram.assume("consul");
    curl = InstalledProgram.assume("curl");
    try (LoopbackNamespace namespace = new LoopbackNamespace()) {
      network = namespace;
      startConsul("server", SERVER);
      Process client = startConsul("client", CLIENT);
      await("Consul's members", Map.of("server", "alive", "client", "alive"), this::consulView);

      Process admitted = startAgent("api-1", ADMITTED, "dc1");
      startAgent("refused-1", FIRST_REFUSED, "dc2");
      startAgent("refused-2", SECOND_REFUSED, "dc2", "--join=127.0.0." + FIRST_REFUSED);
      refusedAgentsAreNotReady();
      membersSeeEachOther();
      consulInstallsAKeyOnTheAgent();

      client.destroyForcibly();
      await("the killed client", "failed", () -> agentView(ADMITTED).get("client"));
      admitted.destroyForcibly();
      await("the killed agent", "failed", () -> consulView().get("api-1"));
      await("the killed agent's health", List.of("critical"), () -> health("api-1"));

      for (int host : List.of(FIRST_REFUSED, SECOND_REFUSED)) {
        assertThat(readiness(host).getString("reason")).contains("is refused by server");
      }
      assertThat(consulView()).containsOnlyKeys("server", "client", "api-1");
      assertThat(folder.resolve("server.log"))
          .content()
          .contains("wrong datacenter")
          .doesNotContain("(from: refused-");
    }
  }

  private void refusedAgentsAreNotReady() throws Exception {
    for (int host : List.of(FIRST_REFUSED, SECOND_REFUSED)) {
      await("a refused agent's view of the server", "alive", () -> agentView(host).get("server"));
    }
    await("a refused agent's view", "alive", () -> agentView(FIRST_REFUSED).get("refused-2"));
    await(
        "the refusal of both agents",
        true,
        () -> {
          // An agent that has just joined through a peer may be ready until Consul responds.
          JsonObject first = readiness(FIRST_REFUSED);
          assertEquals("DOWN", first.getString("status"), first::encode);
          return List.of(first, readiness(SECOND_REFUSED)).stream()
              .allMatch(each -> each.getString("reason", "").contains("is refused by server"));
        });
  }

  private void membersSeeEachOther() throws Exception {
    Map<String, String> pool = Map.of("server", "alive", "client", "alive", "api-1", "alive");
    await("Consul's members", pool, this::consulView);
    assertThat(agentView(ADMITTED)).containsAllEntriesOf(pool);
    assertEquals("UP", readiness(ADMITTED).getString("status"));
    await("the agent's health", List.of("passing"), () -> health("api-1"));
  }

  private void consulInstallsAKeyOnTheAgent() throws Exception {
    Processes.Result result =
        network.run(List.of(consul.toString(), "keyring", "-install", NEXT_KEY));
    assertEquals(0, result.exitCode(), result.output());
    await(
        "the agent's keyring",
        List.of(KEY, NEXT_KEY),
        () -> new JsonArray(Files.readString(folder.resolve("api-1.keys"))).getList());
  }

  private Process startConsul(String name, int host) throws IOException {
    JsonObject config =
        new JsonObject()
            .put("node_name", name)
            .put("data_dir", folder.resolve(name).toString())
            .put("bind_addr", "127.0.0." + host)
            .put("client_addr", "127.0.0." + host)
            .put("encrypt", KEY)
            .put("disable_update_check", true)
            .put("performance", new JsonObject().put("raft_multiplier", 1));
    if (host == SERVER) {
      config.put("server", true).put("bootstrap", true);
    } else {
      config.put("retry_join", List.of(SEED)).put("retry_interval", "200ms");
    }
    Path file = Files.writeString(folder.resolve(name + ".json"), config.encode());
    return network.start(
        new ProcessBuilder(consul.toString(), "agent", "-config-file", file.toString()),
        folder.resolve(name + ".log"));
  }

  private Process startAgent(String name, int host, String datacenter, String... more)
      throws IOException {
    Path keys = Files.writeString(folder.resolve(name + ".keys"), JsonArray.of(KEY).encode());
    List<String> flags = new ArrayList<>(List.of(more));
    flags.addAll(
        List.of(
            "--name=" + name,
            "--bind=127.0.0." + host + ":7946",
            "--web=" + web(host),
            "--join=" + SEED,
            "--keyring=" + keys,
            "--tag=role=node",
            "--tag=dc=" + datacenter,
            "--tag=build=1.7.3"));
    ProcessBuilder agent = Jar.process(folder, "agent", flags.toArray(String[]::new));
    return network.start(agent, folder.resolve(name + ".log"));
  }

  private static String web(int host) {
    return "127.0.0.1:" + (9000 + host);
  }

  private Map<String, String> consulView() throws Exception {
    Map<String, String> states = new TreeMap<>();
    for (JsonObject member : objects(new JsonArray(get(CONSUL_API + "agent/members", "[]")))) {
      states.put(member.getString("Name"), SERF_STATES.get(member.getInteger("Status")));
    }
    return states;
  }

  private List<String> health(String node) throws Exception {
    return objects(new JsonArray(get(CONSUL_API + "health/node/" + node, "[]"))).stream()
        .filter(check -> check.getString("CheckID").equals("serfHealth"))
        .map(check -> check.getString("Status"))
        .toList();
  }

  private Map<String, String> agentView(int host) throws Exception {
    JsonObject list = new JsonObject(get("http://" + web(host) + "/api/v1/members", "{}"));
    Map<String, String> states = new TreeMap<>();
    for (JsonObject member : objects(list.getJsonArray("members", new JsonArray()))) {
      states.put(member.getString("name"), member.getString("state"));
    }
    return states;
  }

  private JsonObject readiness(int host) throws Exception {
    return new JsonObject(get("http://" + web(host) + "/health/ready", "{}"));
  }

  private static List<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast).toList();
  }

  /** Returns the JSON body, or {@code empty} while the server is starting. */
  private String get(String url, String empty) throws Exception {
    List<String> command =
        url.startsWith(CONSUL_API)
            ? List.of(curl.toString(), "-s", "-m", "20", "--noproxy", "*", url)
            : Owner.curl(curl.toString(), url).command();
    return Optional.of(network.run(command).output())
        .filter(body -> body.startsWith(empty.substring(0, 1)))
        .orElse(empty);
  }

  private static void await(String what, Object expected, Callable<?> actual) throws Exception {
    new Poll(Duration.ofSeconds(90), 200).untilEqual(what, expected, actual);
  }
}
