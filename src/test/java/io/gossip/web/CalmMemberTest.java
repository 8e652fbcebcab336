package io.gossip.web;

import static io.gossip.Futures.within;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.SpeedLimits;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.Bytes;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.monitoring.health.HealthSchedule;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each kind of input changes on a member of its own, which has stopped evaluating its health. The
 * members share one test, because they need half a minute to become calm.
 */
@Slow
@Timeout(300)
class CalmMemberTest {
  private static final long CALM_MILLIS = 3 * HealthSchedule.CHECK_MILLIS;

  /** The check of the store or the peer, the check that sees the change, and its confirmation. */
  private static final long RECORDED_MILLIS = 1_500 + 2 * HealthSchedule.CHECK_MILLIS;

  /** Shorter than the wait for the evaluation that needs no change. */
  private static final Poll RECORDED = new Poll(Duration.ofSeconds(25), 100);

  private record Fault(String member, String note, Executable cause) {}

  private final Vertx vertx = Vertx.vertx();
  private final List<Vertx> instances = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final Map<String, Long> sentAt = new ConcurrentHashMap<>();
  private final Map<String, Long> recordedAt = new ConcurrentHashMap<>();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    within(60, Future.join(instances.stream().map(Vertx::close).toList()));
  }

  @Test
  @NeedsPosix("deleting or replacing an open file")
  void aProblemAfterACalmPeriodIsRecordedAtOnce() throws Throwable {
    observe(vertx);
    deletedStore();
    storeOfTheApplication();
    storeOfTheClusterManager();
    problemOfAnotherMember();
    changedSettings();
    foreignTraffic();
    keyedService();
    invalidUsersFile();
    new Poll(Duration.ofSeconds(150), 100)
        .until("all members to be calm", () -> faults.stream().allMatch(this::calm), () -> "");
    assertThat(faults).noneMatch(this::recorded);

    long began = now();
    for (Fault fault : faults) {
      fault.cause.execute();
    }

    RECORDED.until(
        "the findings",
        () -> faults.stream().allMatch(this::recorded),
        () -> " of " + faults.stream().filter(f -> !recorded(f)).map(Fault::member).toList());
    for (Fault fault : faults) {
      long millis = recordedAt.getOrDefault(key(fault), 0L) - began;
      SpeedLimits.assertWithin(RECORDED_MILLIS, millis, "Recording " + key(fault));
    }
  }

  private void deletedStore() throws Exception {
    StorageOptions store = store("deleted");
    Site.on(vertx, "deleted");
    within(60, vertx.deployVerticle(new StorageVerticle(store)));
    peer(options("deleted").setStorage(true));
    faults.add(new Fault("deleted", "storage", () -> Files.delete(Path.of(store.getFile()))));
  }

  private void storeOfTheApplication() throws Exception {
    AtomicReference<JsonObject> stats = new AtomicReference<>(new JsonObject());
    new LocalBus(vertx)
        .serve(new Addresses("custom").storageStats(), body -> Future.succeededFuture(stats.get()));
    member("custom");
    faults.add(new Fault("custom", "storage", () -> stats.set(JsonObject.of("problem", "full"))));
  }

  private void storeOfTheClusterManager() throws Exception {
    StorageOptions store = store("clustered");
    GossipClusterOptions options =
        new GossipClusterOptions()
            .setSharedData("memory")
            .setExpectNodes(1)
            .setGossip(options("clustered").setStorage(true))
            .setStorage(store);
    EventBusOptions loopback = new EventBusOptions().setHost("127.0.0.1");
    Vertx node =
        within(
            60,
            Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(loopback))
                .withClusterManager(new GossipClusterManager(options))
                .buildClustered());
    observe(node);
    Site.on(node, "clustered");
    faults.add(new Fault("clustered", "storage", () -> Files.delete(Path.of(store.getFile()))));
  }

  private void problemOfAnotherMember() throws Exception {
    peer(options("reporter").setSeeds(seed(member("listener"))));
    List<Problem> problems =
        List.of(PeerProblems.other("Broken", "It does not work", "Repair it."));
    faults.add(
        new Fault(
            "listener",
            PeerProblems.OTHER,
            () -> monitoring("reporter").report(Scope.SHARED, () -> problems)));
  }

  private void changedSettings() throws Exception {
    GossipVerticle other = peer(options("drifting").setSeeds(seed(member("steady"))));
    Bytes settings = Bytes.ofText("{\"hash\":\"other\"}");
    faults.add(
        new Fault(
            "steady",
            "drift",
            () ->
                LoopbackPeers.nodeOf(other)
                    .state()
                    .set(new StateSetRequest("gossip.config", settings, 0, ""))));
  }

  private void foreignTraffic() throws Exception {
    GossipOptions stranger = options("stranger").setLabel("x").setSeeds(seed(member("visited")));
    faults.add(new Fault("visited", "foreign", () -> peer(stranger)));
  }

  private void keyedService() throws Exception {
    member("keyed");
    JsonObject services =
        JsonObject.of("carts", JsonObject.of("gauges", JsonObject.of("saves.held", 1)));
    faults.add(
        new Fault(
            "keyed",
            "keyed-saves-held",
            () -> monitoring("keyed").sections().add(stats -> stats.put("keyed", services))));
  }

  private void invalidUsersFile() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("a long password", 10_000) + "\n");
    peer(options("login"));
    WebOptions web = new WebOptions().setPort(0).setAddress("login");
    new Site(vertx, web.setActions("on").setUsers(users.toString()));
    faults.add(new Fault("login", "web", () -> Files.writeString(users, "invalid\n")));
  }

  private void observe(Vertx instance) {
    instances.add(instance);
    instance
        .eventBus()
        .addOutboundInterceptor(
            sent -> {
              String address = sent.message().address();
              sentAt.put(address, now());
              if (sent.body() instanceof JsonObject body
                  && body.getValue("type") instanceof String type) {
                recordedAt.putIfAbsent(address + " " + type, now());
              }
              sent.next();
            });
  }

  /** Each evaluation asks for the drift. */
  private boolean calm(Fault fault) {
    return now() - sentAt.getOrDefault(Operation.DRIFT.address(fault.member), now()) > CALM_MILLIS;
  }

  private boolean recorded(Fault fault) {
    return recordedAt.containsKey(key(fault));
  }

  private static String key(Fault fault) {
    String address = new Addresses(fault.member).historyNote();
    return address + " " + HistoryNote.FINDING + "warning." + fault.note;
  }

  private static long now() {
    return MILLISECONDS.convert(Duration.ofNanos(System.nanoTime()));
  }

  private GossipVerticle member(String name) throws Exception {
    GossipVerticle peer = peer(options(name));
    Site.on(vertx, name);
    return peer;
  }

  private GossipVerticle peer(GossipOptions options) throws Exception {
    GossipVerticle peer = new GossipVerticle(options);
    within(60, vertx.deployVerticle(peer));
    return peer;
  }

  private Monitoring monitoring(String name) {
    return LocalMember.of(vertx, name).monitoring();
  }

  private StorageOptions store(String name) {
    return new StorageOptions().setAddress(name).setFile(folder.resolve(name + ".db").toString());
  }

  private static GossipOptions options(String name) {
    return LoopbackPeers.options(name).setAddress(name);
  }

  private static List<String> seed(GossipVerticle peer) {
    return List.of("127.0.0.1:" + peer.actualPort());
  }
}
