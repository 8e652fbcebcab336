package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.LocalHttp;
import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.client.Leadership;
import io.gossip.client.Mandate;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.interop.LoopbackPorts;
import io.gossip.web.WebOptions;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.NodeListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code Gossip.sharedData()} offers, alone and beside cluster managers. */
@Timeout(120)
@Slow
@OnOldestVertx
class MemberDataTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  private final DataMembers members = new DataMembers();

  @TempDir private Path folder;

  @AfterEach
  void close() {
    members.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void fourInstancesShareOneLockAndGetResultsOnTheirOwnContexts(ThreadingModel model)
      throws Exception {
    Vertx vertx = members.vertx();
    JsonObject options = members.inMemory(1).toJson();
    Set<Long> tokens = ConcurrentHashMap.newKeySet();
    within(
        60,
        vertx.deployVerticle(
            () ->
                (Context context) ->
                    Gossip.start(vertx, options)
                        .compose(gossip -> gossip.sharedData().getLock("report"))
                        .map(
                            lock -> {
                              assertThat(Vertx.currentContext()).isSameAs(context);
                              tokens.add(((FencedLock) lock).fence());
                              lock.release();
                              return lock;
                            }),
            new DeploymentOptions().setInstances(4).setThreadingModel(model)));

    assertThat(tokens).hasSize(4);
  }

  @Test
  void theEventBusAndTheDataOfVertxStayLocal() throws Exception {
    Member a = members.start(members.inMemory(2));
    Member b = members.start(members.inMemory(2));
    await(b.vertx().eventBus().consumer("chat", line -> line.reply("")).completion());

    assertThat(List.of(a.increment(), b.increment())).containsExactly(1L, 2L);
    assertThat(await(a.vertx().sharedData().getCounter("c").compose(Counter::get))).isZero();
    assertThatThrownBy(() -> await(a.vertx().eventBus().request("chat", "")))
        .hasMessageContaining("No handlers");
  }

  @Test
  void leadersAreAgreedAndExclusiveSingletonsRun() throws Exception {
    Member a = members.start(members.inMemory(2));
    Leadership leader = a.gossip().client().leader("cron");
    Promise<Void> deployed = Promise.promise();
    await(
        a.gossip()
            .client()
            .exclusiveSingleton(
                "job", token -> context -> Future.succeededFuture(deployed.tryComplete())));
    members.start(members.inMemory(2));

    within(30, deployed.future());
    POLL.untilEqual("a leader", true, () -> leader.mandate().isPresent());
    assertThat(leader.mandate()).containsInstanceOf(Mandate.Agreed.class);
  }

  @Test
  void theDashboardListsTheLocksOfAMember() throws Exception {
    int port = LoopbackPorts.next();
    Member member = members.start(members.inMemory(1).setWeb(new WebOptions().setPort(port)));
    within(30, member.data().getLock("report"));

    Buffer services =
        await(LocalHttp.asOwner(member.vertx(), port, "/api/v1/members/node-1/services"));

    JsonArray locks = services.toJsonObject().getJsonObject("locks").getJsonArray("items");
    assertThat(locks.getJsonObject(0).getString("name")).isEqualTo("report");
  }

  @Test
  void badArgumentsGetTheErrorsOfTheManager() throws Exception {
    SharedData member = members.start(members.inMemory(1).setMaxValueBytes(1_024)).data();
    GossipClusterOptions apart = new Managers().options().setMaxValueBytes(1_024);
    SharedData manager = members.startManager(new GossipClusterManager(apart)).sharedData();
    Object plain = new Object();
    List<Function<SharedData, Future<?>>> calls =
        List.of(
            data -> data.getAsyncMap(null),
            data -> data.getClusterWideMap(null),
            data -> data.getCounter(null),
            data -> data.getLock(null),
            data -> data.getLockWithTimeout("a", -1),
            onMap(map -> map.get(null)),
            onMap(map -> map.put("a", null)),
            onMap(map -> map.put(plain, "a", 1)),
            onMap(map -> map.put("a", "a", 0)),
            onMap(map -> map.put("a", new byte[2_000])),
            onMap(map -> map.put("a", List.of(plain))),
            onMap(map -> map.putIfAbsent("a", plain)),
            onMap(map -> map.putIfAbsent(null, "a", 1)),
            onMap(map -> map.remove(plain)),
            onMap(map -> map.removeIfPresent("a", null)),
            onMap(map -> map.replace("a", null)),
            onMap(map -> map.replace("a", plain, 1)),
            onMap(map -> map.replaceIfPresent("a", null, "a")),
            onMap(map -> map.replaceIfPresent("a", "a", null, 1)));

    for (Function<SharedData, Future<?>> call : calls) {
      assertThat(outcome(call, member)).isEqualTo(outcome(call, manager)).doesNotEndWith("null");
    }
  }

  private static Function<SharedData, Future<?>> onMap(
      Function<AsyncMap<Object, Object>, Future<?>> call) {
    return data -> call.apply(data.getAsyncMap("m").await());
  }

  private static String outcome(Function<SharedData, Future<?>> call, SharedData data) {
    Future<?> result;
    try {
      result = call.apply(data);
    } catch (RuntimeException e) {
      return "throws " + e;
    }
    return "fails with " + catchThrowable(() -> await(result));
  }

  @Test
  void aMemberThatTheManagerRunsReturnsTheManagersData() throws Exception {
    Vertx vertx = members.startManager(members.managers.next());

    assertThat(await(Gossip.start(vertx)).sharedData()).isSameAs(vertx.sharedData());
    assertThatThrownBy(() -> await(Gossip.start(vertx, () -> null)))
        .hasMessageContaining("GossipClusterManager.agreement");
  }

  @Test
  void managersAndMembersShareAGroupButOnlyManagersAreEventBusNodes() throws Exception {
    GossipClusterManager manager = new GossipClusterManager(members.inMemory(3));
    Vertx clustered = members.startManager(manager);
    List<String> heard = new CopyOnWriteArrayList<>();
    manager.nodeListener(
        new NodeListener() {
          @Override
          public void nodeAdded(String id) {
            heard.add(id);
          }

          @Override
          public void nodeLeft(String id) {
            heard.add("left " + id);
          }
        });
    Member first = members.start(members.inMemory(3));
    Member second = members.start(members.inMemory(3));

    assertThat(first.increment()).isEqualTo(1);
    assertThat(await(clustered.sharedData().getCounter("c").compose(Counter::get))).isEqualTo(1);
    assertThat(manager.getNodes()).containsExactly(manager.getNodeId());
    assertThat(ask(first, "gossip.consumers").getJsonArray("nodes")).hasSize(1);
    JsonObject raft =
        ask(first, "gossip.cluster").getJsonObject("sharedData").getJsonObject("raft");
    assertThat(raft.getJsonArray("replicas")).hasSize(3);

    second.close();
    GossipClusterManager last = new GossipClusterManager(members.inMemory(3));
    members.startManager(last);
    POLL.untilEqual("the listener's nodes", List.of(last.getNodeId()), () -> heard);
  }

  private static JsonObject ask(Member member, String address) throws Exception {
    return await(member.vertx().eventBus().<JsonObject>request(address, new JsonObject())).body();
  }

  @Test
  void aDataDirectoryMovesBetweenTheManagerAndAMember() throws Exception {
    GossipClusterOptions options =
        members.inMemory(1).setSharedData("disk").setDataDirectory(folder.toString());
    Member member = members.start(options);
    assertThat(member.increment()).isEqualTo(1);
    member.close();

    Vertx manager = members.startManager(new GossipClusterManager(options));
    assertThat(within(30, manager.sharedData().getCounter("c").compose(Counter::incrementAndGet)))
        .isEqualTo(2);
    within(40, manager.close());

    assertThat(members.start(options).increment()).isEqualTo(3);
  }

  @Test
  void tooFewMembersCreateNoGroupAndSayWhy() throws Exception {
    Member a = members.start(members.inMemory(3));
    members.start(members.inMemory(3));

    assertThatThrownBy(() -> within(30, a.data().getLockWithTimeout("a", 1_000)))
        .hasMessageContaining("only 2 of 3 nodes");
  }

  @Test
  void theLastDurableMemberRecoversOnRequest() throws Exception {
    List<Member> all = new CopyOnWriteArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      String directory = folder.resolve(name).toString();
      all.add(members.start(members.inMemory(3).setSharedData("disk").setDataDirectory(directory)));
    }
    Member last = all.get(0);
    assertThat(last.increment()).isEqualTo(1);
    String id = last.stats().getJsonObject("voting").getValue("dataId").toString();
    all.get(1).close();
    all.get(2).close();

    POLL.untilEqual(
        "a recovery",
        true,
        () -> await(last.gossip().client().recover(id).map(true).otherwise(false)));

    assertThat(last.increment()).isEqualTo(2);
  }
}
