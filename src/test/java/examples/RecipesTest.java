package examples;

import static examples.ThreeMembers.ALL_INSTANCES;
import static examples.ThreeMembers.INSTANCES;
import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.bus.QueryRequest;
import io.gossip.client.GossipClient;
import io.gossip.client.Leadership;
import io.gossip.client.LiveGroup;
import io.gossip.harness.Poll;
import io.vertx.core.AsyncResult;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the guide's recipes on three members with four verticle instances each. */
@NullMarked
@Slow
@Timeout(180)
class RecipesTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  private final ThreeMembers members = new ThreeMembers();

  @AfterEach
  void close() throws Exception {
    members.close();
  }

  @Test
  void everyInstanceListsAllMembers() throws Exception {
    members.start();
    assertThat(members.run((vertx, client) -> ExistingApplication.countAlive(vertx)))
        .containsOnly(3L);
    assertThat(members.run((vertx, client) -> new Needs(vertx).group().map(List::size)))
        .containsOnly(3);
  }

  @Test
  void everyInstanceReceivesAMembershipChange() throws Exception {
    members.start();
    List<String> typed = new CopyOnWriteArrayList<>();
    List<String> json = new CopyOnWriteArrayList<>();
    members.register(vertx -> new Needs(vertx).changes(typed::add));
    members.register(vertx -> ExistingApplication.listen(vertx, json::add));

    await(GossipClient.create(members.vertx(2)).leave());

    for (List<String> log : List.of(typed, json)) {
      POLL.untilEqual(
          "the leave", ALL_INSTANCES, () -> Collections.frequency(log, "member-leave web-2"));
    }
  }

  @Test
  void everyInstanceDropsTheSessionsOfARestartedMember() throws Exception {
    members.start();
    List<Map<String, Integer>> sessions =
        members.run(
            (vertx, client) -> {
              Map<String, Integer> own = new ConcurrentHashMap<>(Map.of("web-1", 1, "web-2", 2));
              new Needs(vertx).restarts(own);
              return Future.succeededFuture(own);
            });

    members.restartLast();

    POLL.untilEqual(
        "the restart",
        Set.of(Map.of("web-1", 1)),
        () -> Set.copyOf(sessions.subList(0, 2 * INSTANCES)));
  }

  @Test
  void anEventEvictsAKeyFromTheCacheOfEveryInstance() throws Exception {
    members.start();
    List<Map<String, Integer>> caches = new CopyOnWriteArrayList<>();
    List<Calls> calls =
        members.run(
            (vertx, client) -> {
              Map<String, Integer> cache = new ConcurrentHashMap<>(Map.of("old", 1, "kept", 2));
              caches.add(cache);
              return Future.succeededFuture(new Calls(client, cache, Map.of()));
            });

    await(calls.get(0).evict("old"));

    POLL.untilEqual(
        "the eviction", Collections.nCopies(ALL_INSTANCES, Map.of("kept", 2)), () -> caches);
  }

  @Test
  void everyInstanceCountsTheSessionsOfEachMemberOnce() throws Exception {
    members.start();
    AtomicInteger ids = new AtomicInteger();
    List<Calls> calls =
        members.run(
            (vertx, client) -> {
              Map<String, String> sessions = vertx.sharedData().getLocalMap("sessions");
              sessions.put("session-" + ids.incrementAndGet(), "");
              return Future.succeededFuture(new Calls(client, Map.of(), sessions));
            });

    for (Calls instance : calls) {
      assertThat(await(instance.sessionsOf("web-1"))).isEqualTo(INSTANCES);
      assertThat(await(instance.allSessions())).isEqualTo(ALL_INSTANCES);
    }
  }

  @Test
  void everyInstanceReceivesAFlag() throws Exception {
    members.start();
    List<Object> flags = new CopyOnWriteArrayList<>();
    members.register(vertx -> new Needs(vertx).flag(flags::add));

    await(new Needs(members.vertx(0)).setFlag());

    POLL.untilEqual("the flag", Collections.nCopies(ALL_INSTANCES, true), () -> flags);
  }

  @Test
  void everyInstanceReceivesAnEvent() throws Exception {
    members.start();
    List<JsonObject> events = new CopyOnWriteArrayList<>();
    members.register(vertx -> new Needs(vertx).events(events::add));

    await(new Needs(members.vertx(0)).event());

    POLL.untilEqual(
        "the event", Collections.nCopies(ALL_INSTANCES, JsonObject.of("version", 2)), () -> events);
  }

  @Test
  void eachMemberRespondsToAQueryOnce() throws Exception {
    members.start();
    members.run((vertx, client) -> InAPool.talk(vertx, event -> {}));

    assertThat(
            await(GossipClient.create(members.vertx(0)).query(QueryRequest.of("version")))
                .responses())
        .hasSize(3);
  }

  @Test
  void oneInstanceRunsTheJobAndOneTakesOver() throws Exception {
    members.startWithSharedData();
    AtomicInteger instances = new AtomicInteger();
    List<Integer> runs = new CopyOnWriteArrayList<>();
    members.run(
        (vertx, client) -> {
          int instance = instances.getAndIncrement();
          return Gossip.start(vertx)
              .compose(
                  gossip ->
                      Needs.job(
                          gossip,
                          Duration.ofMillis(20),
                          () -> Future.succeededFuture(runs.add(instance))));
        });
    POLL.until("50 runs", () -> runs.size() >= 50, runs::toString);
    assertThat(Set.copyOf(runs)).hasSize(1);

    await(GossipClient.create(members.vertx(runs.get(0) / INSTANCES)).leave());

    int before = runs.size();
    POLL.until("50 more runs", () -> runs.size() >= before + 50, runs::toString);
    assertThat(Set.copyOf(runs)).hasSize(2);
  }

  @Test
  void oneMemberHasTheWaitingRoom() throws Exception {
    members.startWithSharedData();
    members.deploy(Tickets::new);

    LiveGroup all = GossipClient.create(members.vertx(0)).group();
    Callable<Long> rooms =
        () ->
            await(all.requestAll("admit", JsonObject.of())).values().stream()
                .filter(AsyncResult::succeeded)
                .count();
    POLL.untilEqual("one waiting room", 1L, rooms);
    members.awaitReplication();
    assertThat(rooms.call()).isEqualTo(1);
  }

  @Test
  void everyInstanceCallsTheSameSingleton() throws Exception {
    members.startWithSharedData();
    List<Integer> numbers =
        members.run(
            (vertx, client) ->
                client
                    .singleton("billing", () -> invoices(client))
                    .compose(
                        billing ->
                            new SingletonCalls(vertx, client, billing)
                                .invoice(JsonObject.of(), 300))
                    .map(invoice -> invoice.getInteger("number")));

    assertThat(numbers).doesNotHaveDuplicates().contains(12);
  }

  private static Deployable invoices(GossipClient client) {
    AtomicInteger number = new AtomicInteger();
    return context ->
        Future.succeededFuture(
            client.onRequest(
                "invoice",
                order ->
                    Future.succeededFuture(JsonObject.of("number", number.incrementAndGet()))));
  }

  @Test
  void withoutSharedDataEveryInstanceOfTheFirstMemberLeads() throws Exception {
    members.start();
    List<Leadership> candidates =
        members.run((vertx, client) -> Future.succeededFuture(client.leader("cron")));

    POLL.untilEqual(
        "the leaders",
        candidates.subList(0, INSTANCES),
        () -> candidates.stream().filter(each -> each.mandate().isPresent()).toList());
  }

  @Test
  void aShardedCacheRendersEachPageOnce() throws Exception {
    members.start();
    List<String> rendered = new CopyOnWriteArrayList<>();
    UnaryOperator<String> render = path -> rendered.add(path) ? "<h1>" + path : "";
    List<ShardedCache> caches =
        members.run(
            (vertx, client) -> Future.succeededFuture(new ShardedCache(vertx, client, render)));

    for (ShardedCache cache : caches) {
      assertThat(await(cache.page("/tea"))).isEqualTo("<h1>/tea");
      assertThat(await(cache.page("/cups"))).isEqualTo("<h1>/cups");
    }
    assertThat(rendered).containsExactly("/tea", "/cups");
  }

  @Test
  void aKeyedServiceCountsEachViewOnce() throws Exception {
    members.startWithSharedData();
    members.run(
        (vertx, client) ->
            client
                .keyed("pages")
                .serve(
                    page ->
                        Future.succeededFuture(
                            new PageViews(page, 0, (key, views) -> Future.succeededFuture()))));
    members.awaitReplication();

    List<Long> views = members.run((vertx, client) -> client.keyed("pages").request("home", null));

    assertThat(views).doesNotHaveDuplicates().contains(12L);
  }

  @Test
  void aSetKeepsTheElementOfEveryInstance() throws Exception {
    members.start();
    AtomicInteger flags = new AtomicInteger();
    members.run(
        (vertx, client) ->
            SharedValues.addFlag(vertx, "gossip", "flag-" + flags.incrementAndGet()));
    members.awaitReplication();

    assertThat(
            members.run(
                (vertx, client) -> client.state().sharedSet("flags").elements().map(Set::size)))
        .containsOnly(ALL_INSTANCES);
  }

  @Test
  void everyInstanceWritesARegister() throws Exception {
    members.start();
    assertThat(members.run((vertx, client) -> SharedValues.limit(vertx, "gossip")))
        .allMatch(text -> text.startsWith("100 "));
  }

  @Test
  void aKeyIsReplicatedOncePerMember() throws Exception {
    members.start();
    members.run((vertx, client) -> SharedValues.moveIn(vertx, "gossip"));

    for (var state : members.run((vertx, client) -> client.state().list())) {
      assertThat(state.entries()).filteredOn(entry -> entry.key().equals("serves")).hasSize(3);
    }
  }
}
