package io.gossip.testing;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.PeerReads;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Recovery;
import io.gossip.bus.Schemas;
import io.gossip.bus.StateList;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.gossip.client.Register;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
class FakeGossipTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final Vertx vertx = peers.vertx();
  private final GossipClient client = GossipClient.create(vertx);

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  /** The fake must respond as a real peer does. */
  @Test
  @Slow
  void behavesLikeARealPeer() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx, "fake");
    GossipVerticle peer = peers.start(FakeGossip.SELF);
    List<String> fromFake = transcript("fake", new FakeCluster(fake));
    List<String> fromPeer = transcript(FakeGossip.SELF, new RealCluster(peers, peer.actualPort()));
    assertEquals(String.join("\n", fromPeer), String.join("\n", fromFake));
  }

  @Test
  void filtersTheStateListByKey() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    fake.state(FakeGossip.SELF, "load", 1);
    fake.state(FakeGossip.SELF, "zone", "a");
    JsonObject list =
        await(
            new LocalBus(vertx).request("gossip.state.list", new JsonObject().put("key", "zone")));
    assertEquals(
        List.of("zone"),
        StateList.ofJson(list).entries().stream().map(entry -> entry.key()).toList());
  }

  @Test
  void simulatesQuorumLossAndRecovery() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    BlockingQueue<Recovery> events = new LinkedBlockingQueue<>();
    client.onRecovery(events::add);
    assertThrows(IllegalArgumentException.class, fake::loseQuorum);
    fake.loseQuorum("b", "c");
    JsonObject stats = await(client.stats());
    Schemas.assertValid("stats", stats);
    assertEquals(1, stats.getJsonArray("problems").size());

    assertEquals(await(client.recover()), events.poll(20, TimeUnit.SECONDS));
    assertFalse(await(client.stats()).containsKey("problems"));
    assertEquals(fake.recover(), events.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void simulatesADataConflict() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    assertThrows(IllegalArgumentException.class, () -> fake.conflictData(1, 1));
    fake.conflictData(1, 2);
    JsonObject stats = await(client.stats());
    Schemas.assertValid("stats", stats);
    assertEquals(1, stats.getJsonArray("problems").size());

    assertEquals(
        409, assertThrows(ReplyException.class, () -> await(client.recover())).failureCode());
    for (String wrong : List.of("3", "", "1 about=2")) {
      assertEquals(
          400,
          assertThrows(ReplyException.class, () -> await(client.recover(wrong))).failureCode());
    }
    Recovery recovery = await(client.recover("2"));
    Schemas.assertValid("recovery", recovery.toJson());
    assertEquals("2", recovery.kept());
    assertFalse(await(client.stats()).containsKey("problems"));
  }

  /** It is not a join, so an application that waits only for joins would miss the member. */
  @Test
  @Slow
  void aReturnAfterACrashIsPublishedAsByARealPeer() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx, "fake");
    BlockingQueue<String> fromFake = changesOf("b", client("fake"));
    fake.join("b");
    fake.fail("b");
    fake.restart("b");

    GossipVerticle peer = peers.start(FakeGossip.SELF);
    BlockingQueue<String> fromPeer = changesOf("b", client(FakeGossip.SELF));
    GossipOptions options =
        LoopbackPeers.quick("b").setSeeds(List.of("127.0.0.1:" + peer.actualPort()));
    GossipVerticle b = peers.start(options);
    assertEquals(next(fromPeer), next(fromFake));
    await(LoopbackPeers.nodeOf(b).close());
    assertTrue(next(fromPeer).startsWith("member-failed"));
    assertTrue(next(fromFake).startsWith("member-failed"));
    await(vertx.undeploy(b.deploymentID()));
    peers.start(options); // at another port, because the old one may be in use by now
    assertEquals(next(fromPeer).replaceFirst(", moved from .*", ""), next(fromFake));
  }

  /** A busy machine may add these. */
  private static boolean suspicion(MemberEvent event) {
    return event.type() == MemberEventType.SUSPECT || event.reason().startsWith("refuted");
  }

  /** What happens to a member. */
  private static BlockingQueue<String> changesOf(String name, GossipClient client) {
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    client.onMembers(
        event -> {
          if (event.member().name().equals(name) && !suspicion(event)) {
            heard.add(event.type().text() + " " + event.reason());
          }
        });
    return heard;
  }

  /** What other members do in the transcript. */
  private interface Cluster {
    void join(String name, Map<String, String> tags) throws Exception;

    void tags(String name, Map<String, String> tags) throws Exception;

    void state(String name, String key, Object value) throws Exception;

    void leave(String name) throws Exception;

    void event(String name, String payload) throws Exception;
  }

  private record FakeCluster(FakeGossip gossip) implements Cluster {
    @Override
    public void join(String name, Map<String, String> tags) {
      gossip.join(name, tags);
    }

    @Override
    public void tags(String name, Map<String, String> tags) {
      gossip.tags(name, tags);
    }

    @Override
    public void state(String name, String key, Object value) {
      gossip.state(name, key, value);
    }

    @Override
    public void leave(String name) {
      gossip.leave(name);
    }

    @Override
    public void event(String name, String payload) {
      gossip.event(name, Buffer.buffer(payload));
    }
  }

  private record RealCluster(LoopbackPeers peers, int port) implements Cluster {
    @Override
    public void join(String name, Map<String, String> tags) throws Exception {
      peers.start(LoopbackPeers.quick(name).setTags(tags).setSeeds(List.of("127.0.0.1:" + port)));
    }

    @Override
    public void tags(String name, Map<String, String> tags) throws Exception {
      peers.client(name).tags(tags).await(10, TimeUnit.SECONDS);
    }

    @Override
    public void state(String name, String key, Object value) throws Exception {
      peers.client(name).state().set(key, value).await(10, TimeUnit.SECONDS);
    }

    @Override
    public void leave(String name) throws Exception {
      peers.client(name).leave().await(10, TimeUnit.SECONDS);
    }

    @Override
    public void event(String name, String payload) throws Exception {
      peers.client("b").event(name, Buffer.buffer(payload)).await(10, TimeUnit.SECONDS);
    }
  }

  private GossipClient client(String address) {
    return GossipClient.create(vertx, address);
  }

  private List<String> transcript(String address, Cluster cluster) throws Exception {
    GossipClient client = client(address);
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    client.onMembers(
        event -> {
          if (!suspicion(event)) {
            heard.add(
                event.type().text()
                    + " "
                    + event.member().name()
                    + " "
                    + event.member().state().text()
                    + " "
                    + event.member().tags()
                    + " "
                    + event.counts()
                    + " "
                    + event.reason());
          }
        });
    client.onEvents(event -> heard.add("event " + event.name() + " " + event.payload().text()));
    client
        .state()
        .onChange(
            entry -> {
              if (!entry.key().startsWith("gossip.")) {
                heard.add("state " + entry.peer() + " " + entry.key() + " " + entry.value().text());
              }
            });
    List<String> said = new ArrayList<>();
    cluster.join("b", Map.of("role", "web"));
    said.add(next(heard));
    cluster.tags("b", Map.of("role", "db"));
    said.add(next(heard));
    cluster.state("b", "load", 0.7);
    said.add(next(heard));
    cluster.event("deploy", "v2");
    said.add(next(heard));
    said.add(outcome(client.tags(Map.of("k", "v"))));
    said.add(next(heard));
    said.add(outcome(client.everywhere()));
    said.add(outcome(client.everywhere(0)));
    said.add(outcome(client.state().set("vertx.node", 1)));
    said.add(outcome(client.tags(Map.of("k", "v".repeat(600)))));
    said.add(outcome(client.event("k", Bytes.ofText("v".repeat(1_024)), false)));
    said.add(outcome(client.state().set("k", "v".repeat(70_000))));
    said.add(outcome(client.state().set("gossip.k", 1)));
    said.add(outcome(client.inStep()));
    said.add(outcome(client.state().setAll(Map.of("nothing", 1, "gossip.k", 1))));
    said.add(outcome(client.state().setAll(Map.of("nothing", 1, "k", "v".repeat(70_000)))));
    said.add(outcome(client.state().get("nothing")));
    said.add(outcome(client.state().get("b", "load").map(entry -> entry.value().text())));
    said.add(outcome(client.state().delete("nothing")));
    said.add(outcome(client.message(Bytes.ofText("x"), "nobody")));
    said.add(outcome(client.forceLeave("nobody", false)));
    said.add(outcome(client.recover()));
    said.add(outcome(client.rttMillis("nobody")));
    said.add(outcome(PeerReads.of(vertx, address).watches("nobody")));
    said.add(outcome(client.whyOthers("nobody")));
    said.add(outcome(client.whyOthers("b").map(others -> others.answers().keySet())));
    said.add(outcome(client.join(List.of("a:99999"))));
    said.add(outcome(client.away(-1)));
    said.add(outcome(client.tags(Map.of("k", "v")))); // unchanged tags cause no event
    said.add(outcome(client.away(60_000)));
    said.add(next(heard));
    said.add(outcome(client.away(0)));
    said.add(next(heard));
    said.addAll(talk(client));
    said.add(outcome(client.forceLeave(FakeGossip.SELF, false)));
    said.add(outcome(client.forceLeave("b", false)));
    said.add(next(heard));
    said.add(next(heard));
    cluster.leave("b");
    said.add(next(heard));
    said.add(next(heard));
    said.add(outcome(client.leave()));
    said.add(next(heard));
    said.add(outcome(client.event("late")));
    said.add(outcome(client.tags(Map.of())));
    said.add(outcome(client.state().set("k", 1).map(entry -> entry.key())));
    said.add(outcome(client.members().map(list -> LoopbackPeers.states(list.members()))));
    said.add(outcome(client.rejoin()));
    said.add(next(heard));
    cluster.join("c", Map.of());
    said.add(next(heard));
    said.add(outcome(client.leave())); // another member receives the leave
    said.add(next(heard));
    said.add(next(heard));
    said.add(outcome(client.join(List.of("127.0.0.1:1"))));
    said.add(outcome(client.forceLeave("b", false)));
    said.add(outcome(client.state().delete("nothing")));
    return said;
  }

  /** Oversized or invalid input must fail in a test, not first in production. */
  private static List<String> talk(GossipClient client) throws Exception {
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    client.onMessages(message -> heard.add(message.from() + " says " + message.payload().text()));
    client.onQuery("long", query -> Future.succeededFuture(Bytes.wrap(new byte[1_100])));
    client.onQuery("good", query -> Future.succeededFuture(Bytes.ofText("to " + query.from())));
    List<String> said = new ArrayList<>();
    for (String tag : List.of("[[:alpha:]]", "^w", "(")) {
      QueryRequest query = QueryRequest.of("good").withTags(Map.of("k", tag));
      said.add(responses(client, query.withTimeoutMillis(2_000)));
    }
    said.add(responses(client, QueryRequest.of("long").withTimeoutMillis(500)));
    said.add(responses(client, QueryRequest.of("good", Bytes.wrap(new byte[1_000]))));
    said.add(outcome(client.message(Bytes.wrap(new byte[1_400]))).replaceAll("\\d+ bytes", "N"));
    said.add(outcome(client.message(Bytes.wrap(new byte[1_100_000]), "b")));
    said.add(outcome(client.messageToChannel(Bytes.ofText("x"), "a b")));
    said.add(outcome(client.message(Bytes.ofText("x"), FakeGossip.SELF)));
    said.add(next(heard));
    said.add(outcome(client.state().set("k", 1, 0, "a b")));
    said.add(outcome(client.state().set("channels", "news")));
    said.add(outcome(client.listKeys().map(KeysAnswer::errors).map(TreeMap::new)));
    said.add(outcome(client.installKey("AAECAwQFBgcICQoLDA0ODw==").map(KeysAnswer::obeyed)));
    return said;
  }

  /** Omits the exact size of a query, which contains random numbers. */
  private static String responses(GossipClient client, QueryRequest query) throws Exception {
    return outcome(client.query(query).map(QueryAnswers::responses)).replaceAll(", was .*", "");
  }

  private static String next(BlockingQueue<String> heard) throws InterruptedException {
    String line = heard.poll(20, TimeUnit.SECONDS);
    return line == null ? "nothing" : line;
  }

  private static String outcome(Future<?> call) throws Exception {
    try {
      return "ok " + call.await(20, TimeUnit.SECONDS);
    } catch (ReplyException refusal) {
      return refusal.failureCode() + " " + refusal.getMessage();
    }
  }

  @Test
  void responsesMatchTheSchemas() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.join("b");
    Schemas.assertValid("stats", await(client.stats()));
    Schemas.assertValid("drift", await(PeerReads.of(vertx).drift()));
    Schemas.assertValid("watches-answer", await(PeerReads.of(vertx).watches("b")).toJson());
  }

  @Test
  void aFailedMemberLeavesItsGroupAndTheNextOneIsFirst() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.tags(FakeGossip.SELF, Map.of("role", "web"));
    gossip.join("db", Map.of("role", "db"));
    gossip.join("a-web", Map.of("role", "web"));
    LiveGroup web = client.group("role", "web");
    BlockingQueue<List<String>> told = new LinkedBlockingQueue<>();
    web.onChange(members -> told.add(members.stream().map(Member::name).toList()));
    assertEquals(List.of("a-web", "self"), told.poll(20, TimeUnit.SECONDS));
    gossip.suspect("a-web");
    gossip.refute("a-web");
    gossip.fail("a-web");
    assertEquals(List.of("self"), told.poll(20, TimeUnit.SECONDS), "a suspicion is no change");
    gossip.join("a-web", Map.of("role", "web"));
    assertEquals(List.of("a-web", "self"), told.poll(20, TimeUnit.SECONDS));
    await(client.leave());
    assertEquals(List.of("a-web"), told.poll(20, TimeUnit.SECONDS));
    await(web.close());
  }

  @Test
  void aRegisterListenerReceivesTheWritesOfAllMembers() throws Exception {
    FakeGossip.create(vertx);
    BlockingQueue<Optional<Object>> told = new LinkedBlockingQueue<>();
    client.state().register("flag").onChange((Register flag) -> told.add(flag.value()));
    assertEquals(Optional.empty(), told.poll(20, TimeUnit.SECONDS));
    await(client.state().register("flag").set(true));
    assertEquals(Optional.of(true), told.poll(20, TimeUnit.SECONDS));
    await(client.state().register("other").set(1));
    await(client.state().register("flag").set(false));
    assertEquals(Optional.of(false), told.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void queriesAreAnsweredByMembersAndByTheApplication() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.join("b");
    gossip.join("c");
    gossip.answer("b", "load", query -> Buffer.buffer("0.7"));
    client.onQuery(
        "load",
        query -> Future.succeededFuture(Bytes.ofText(JsonObject.of("of", query.from()).encode())));
    QueryAnswers answers = await(client.query(QueryRequest.of("load", Bytes.EMPTY)));
    assertEquals(List.of("self", "b", "c"), answers.acks());
    assertEquals("0.7", answers.responses().get(0).payload().text());
    assertEquals("self", answers.responses().get(1).json().getString("of"));
    Optional<Buffer> asked = await(gossip.ask("c", "load", Buffer.buffer()));
    assertEquals("c", asked.orElseThrow().toJsonObject().getString("of"));
    assertEquals(Optional.empty(), await(gossip.ask("c", "unknown", Buffer.buffer())));
  }

  @Test
  void failingResponseHandlerDoesNotEndTheQuery() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    for (String member : List.of("b", "c")) {
      gossip.join(member);
      gossip.answer(member, "load", asked -> Buffer.buffer("0.7"));
    }
    BlockingQueue<String> received = new LinkedBlockingQueue<>();
    Future<QueryAnswers> query =
        client.query(
            QueryRequest.of("load", Bytes.EMPTY),
            response -> {
              received.add(response.from());
              throw new IllegalStateException("a bug in the application");
            });
    assertEquals(2, await(query).responses().size());
    assertEquals(List.of("b", "c"), List.copyOf(received));
  }

  @Test
  void afterARestartTheClientReadsTheListAgain() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.join("b");
    LiveGroup all = client.group();
    await(all.ready());
    await(client.state().set("k", 1));
    gossip.restart();
    assertEquals(List.of(), await(client.state().list()).entries());
    Waiting.until(
        vertx,
        20,
        () -> Future.succeededFuture(all.members().stream().map(Member::name).toList()),
        List.of("self")::equals);
    gossip.join("c");
    Waiting.until(vertx, 20, () -> Future.succeededFuture(all.members().size()), size -> size == 2);
    await(gossip.close());
    assertThrows(ReplyException.class, () -> await(client.members()));
  }

  @Test
  void keysAreRemovedByTheirTtlAndWithTheirOwner() throws Exception {
    FakeGossip gossip = FakeGossip.create(vertx);
    gossip.join("b");
    gossip.state("b", "load", 1);
    await(client.state().set("brief", 1, 50, ""));
    Waiting.until(
        vertx, 20, () -> client.state().list().map(list -> list.entries().size()), n -> n == 1);
    assertThrows(IllegalStateException.class, () -> gossip.forget("b"));
    gossip.fail("b");
    gossip.forget("b");
    assertEquals(List.of(), await(client.state().list()).entries());
    assertEquals(
        Map.of("self", MemberState.ALIVE), LoopbackPeers.states(await(client.members()).members()));
  }
}
