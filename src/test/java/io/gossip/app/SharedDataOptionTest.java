package io.gossip.app;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.config.Logged;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.LoopbackPorts;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the option {@code sharedData} requires, and that nothing changes without it. */
@Timeout(90)
class SharedDataOptionTest {
  private final Vertx vertx = Vertx.vertx();
  private final JsonObject peer =
      JsonObject.of("name", "a", "host", "127.0.0.1", "port", LoopbackPorts.next());

  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private JsonObject config(String fields) {
    return new JsonObject("{" + fields.replace('`', '"') + "}").put("gossip", peer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          `sharedData`: `memory`                                         | expectNodes must be the smallest usual number of replicas if sharedData is set, was unset
          `sharedData`: `disk`, `expectNodes`: 3                         | dataDirectory must be a directory of this member if sharedData is disk, was unset
          `sharedData`: `memory`, `expectNodes`: 3, `dataDirectory`: `d` | dataDirectory must be unset if sharedData is memory, was d
          """)
  void anUnsafeDefaultFailsTheStartWithOrWithoutTheManager(String fields, String message) {
    assertThatThrownBy(() -> await(Gossip.start(vertx, config(fields)))).hasMessage(message);
    assertThat(vertx.deploymentIDs()).isEmpty();

    var manager = new GossipClusterManager(new GossipClusterOptions(config(fields)));
    assertThatThrownBy(() -> await(Vertx.builder().withClusterManager(manager).buildClustered()))
        .hasMessage(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "`expectNodes`: 3", "`dataDirectory`: `d`", "`client`: true"})
  void theManagerHasNoDefault(String fields) {
    var manager = new GossipClusterManager(new GossipClusterOptions(config(fields)));

    assertThatThrownBy(() -> await(Vertx.builder().withClusterManager(manager).buildClustered()))
        .hasMessageStartingWith("sharedData must be set")
        .hasMessageContainingAll("was unset", "disk", "memory", "expectNodes", "off", "Agreement");
    assertThat(Path.of("d")).doesNotExist();
  }

  @Test
  void offIsTheDefaultOfGossipStart() throws Exception {
    Gossip gossip = await(Gossip.start(vertx, config("`sharedData`: `off`")));

    assertThatThrownBy(gossip::sharedData).hasMessageContaining("has no shared data");
    assertThat(await(Gossip.start(vertx, config("")))).isNotNull();
  }

  @Test
  @Slow
  void aCallerMayLeaveTheOptionsOfSharedDataToTheManager() throws Exception {
    var options = new GossipClusterOptions(config("`sharedData`: `memory`, `expectNodes`: 1"));
    Vertx node =
        await(
            Vertx.builder().withClusterManager(new GossipClusterManager(options)).buildClustered());
    try {
      assertThat(await(Gossip.start(node, null, options.getGossip(), null))).isNotNull();
      assertThatThrownBy(() -> await(Gossip.start(node, options.setExpectNodes(2))))
          .hasMessageContaining("expectNodes must be 1, was 2");
    } finally {
      await(node.close());
    }
  }

  @Test
  void aSingleReplicaStillWaitsForSilentSeedsBecauseItMayHaveBeenScaledUp() {
    GossipClusterOptions options = new GossipClusterOptions().setExpectNodes(1);

    assertThat(options.setSharedData("memory").getTakeoverDelayMillis())
        .isEqualTo(GossipClusterOptions.DEFAULT_TAKEOVER_DELAY_MILLIS);
  }

  @Test
  void anUnknownValueIsRefused() {
    assertThatThrownBy(() -> await(Gossip.start(vertx, config("`sharedData`: `raft`"))))
        .hasMessageEndingWith("sharedData must be one of disk, memory, off, was raft");
  }

  @Test
  void aCopyThroughJsonDoesNotChooseExpectNodes() {
    JsonObject copy = new GossipClusterOptions(config("")).toJson().put("sharedData", "memory");

    assertThatThrownBy(() -> await(Gossip.start(vertx, copy))).hasMessageContaining("expectNodes");
  }

  @Test
  @Slow
  void callersMustAgreeOnTheOptionsOfSharedData() {
    String fields = "`sharedData`: `memory`, `expectNodes`: 1";
    String log =
        Logged.during(() -> Gossip.start(vertx, config(fields + ", `drainMillis`: 5")).await());
    assertThat(log).containsOnlyOnce("only the cluster manager uses: drainMillis");

    assertThat(Gossip.start(vertx, config(fields)).await().sharedData()).isNotNull();
    assertThatThrownBy(() -> await(Gossip.start(vertx, config(fields + ", `voters`: 5"))))
        .hasMessageContaining("voters must be 3, was 5");
    assertThatThrownBy(() -> await(Gossip.start(vertx, config(""))))
        .hasMessageContaining("sharedData must be memory, was unset");
  }

  @Test
  @Slow
  void fourInstancesShareTheDataOfOptionsInCode() throws Exception {
    GossipClusterOptions options = new GossipClusterOptions().setSharedData("memory");
    options.setExpectNodes(1).getGossip().setPort(LoopbackPorts.next());
    Set<Long> numbers = ConcurrentHashMap.newKeySet();
    Supplier<Deployable> counting =
        () ->
            context ->
                Gossip.start(vertx, options)
                    .compose(gossip -> gossip.sharedData().getCounter("orders"))
                    .compose(Counter::incrementAndGet)
                    .onSuccess(numbers::add);

    await(vertx.deployVerticle(counting, new DeploymentOptions().setInstances(4)));

    assertThat(numbers).containsExactlyInAnyOrder(1L, 2L, 3L, 4L);
  }

  @Test
  void optionsInCodeThatHaveNoEffectCauseAWarning() {
    GossipClusterOptions options = new GossipClusterOptions(config("`dataDirectory`: `d`"));

    assertThat(Logged.during(() -> Gossip.start(vertx, options).await()))
        .containsOnlyOnce("the cluster manager uses: dataDirectory\n");
  }

  @Test
  void theDefaultHostAgreesWithTheSameHostWrittenOut() throws Exception {
    await(Gossip.start(vertx, config("")));
    peer.remove("host");

    assertThat(await(Gossip.start(vertx, config("")))).isNotNull();
  }

  @Test
  void withoutTheOptionCallersNeedNotAgreeOnItsSettings() throws Exception {
    await(Gossip.start(vertx, config("`expectNodes`: 2")));

    assertThat(await(Gossip.start(vertx, config("`expectNodes`: 3")))).isNotNull();
    assertThatThrownBy(() -> await(Gossip.start(vertx, config("`sharedData`: `memory`"))))
        .hasMessageContaining("sharedData must be unset, was memory");
  }

  /** Starts a member with the options in a file, and prints the result. */
  public static final class Application {
    private Application() {}

    public static void main(String[] file) throws Exception {
      Vertx vertx = Vertx.vertx();
      System.out.println(
          Gossip.start(vertx, new JsonObject(Files.readString(Path.of(file[0]))))
              .compose(gossip -> gossip.client().stats())
              .map("The member runs")
              .otherwise(Throwable::getMessage)
              .await());
      vertx.close().await();
    }
  }

  @Test
  @Slow
  void onlyTheOptionNeedsMicroRaftOrLoadsRaftClasses() throws Exception {
    assertThat(runWithoutMicroRaft("`dataDirectory`: `d`, `expectNodes`: 3"))
        .contains("The member runs")
        .anyMatch(line -> line.contains("io.gossip.node.GossipVerticle "))
        .noneMatch(
            line ->
                line.matches(
                    ".*io\\.gossip\\.(raft|integration\\.cluster\\.(data|replicated))\\..*"));

    assertThat(runWithoutMicroRaft("`sharedData`: `memory`, `expectNodes`: 3"))
        .contains("Cannot use sharedData: add the dependency io.microraft:microraft:0.9");
  }

  private List<String> runWithoutMicroRaft(String fields) throws Exception {
    Path file = Files.writeString(folder.resolve("options.json"), config(fields).encode());
    Path output = folder.resolve("output");
    String classPath =
        Arrays.stream(ChildJvm.classPath().split(File.pathSeparator, -1))
            .filter(entry -> !entry.contains("microraft"))
            .collect(Collectors.joining(File.pathSeparator));
    Process process =
        ChildJvm.process(
                "-Xlog:class+load", "-cp", classPath, Application.class.getName(), file.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(40, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(output);
  }
}
