package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LocalHttp;
import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.bus.Vote;
import io.gossip.bus.Why;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.GossipClient;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Raft voters, as {@code /metrics} and {@code gossip.why} report them. */
@Timeout(120)
@Slow
class VotersTest {
  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    Future.join(started.stream().map(Vertx::close).toList()).await(60, TimeUnit.SECONDS);
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    Vertx vertx = Managers.start(manager, new VertxOptions()).await(30, TimeUnit.SECONDS);
    started.add(vertx);
    vertx.deployVerticle(manager.relay()).await(10, TimeUnit.SECONDS);
    return vertx;
  }

  private GossipClusterManager manager() {
    return new GossipClusterManager(options());
  }

  private GossipClusterOptions options() {
    // No voter is replaced while the test runs.
    return managers.options().setReplaceMillis(600_000);
  }

  private static Future<String> metrics(Vertx vertx, int port) {
    return LocalHttp.body(vertx, port, "/metrics").map(body -> "\n" + body);
  }

  @Test
  void metricsAndWhyListTheVotersAndTheMissingOnes() throws Exception {
    long begun = System.currentTimeMillis();
    Path file = folder.resolve("gossip.db");
    GossipClusterManager first =
        new GossipClusterManager(
            options().setStorage(new StorageOptions().setFile(file.toString())));
    Vertx one = start(first);
    WebVerticle web = new WebVerticle(new WebOptions().setPort(0));
    one.deployVerticle(web).await(20, TimeUnit.SECONDS);
    one.sharedData().getLock("cron").await(20, TimeUnit.SECONDS);
    Vertx two = start(manager());
    GossipClusterManager last = manager();
    Vertx three = start(last);
    three.sharedData().getLock("import").await(20, TimeUnit.SECONDS);
    String all =
        Waiting.until(
            one,
            30,
            () -> metrics(one, web.actualPort()),
            text -> text.contains("\ngossip_voting_voters 3.0\n"));
    assertTrue(all.contains("\ngossip_voting_missing 0.0\n"), all);
    assertTrue(all.contains("\ngossip_voting_locks 2.0\n"), all);
    JsonObject voting =
        new LocalBus(one)
            .request("gossip.stats", new JsonObject())
            .await(10, TimeUnit.SECONDS)
            .getJsonObject("voting");
    long term = voting.getLong("term");
    assertTrue(all.contains("\ngossip_voting_term " + (double) term + "\n"), all);

    // The result is the same with and without a store, on the leader and on a follower.
    JsonObject stored =
        new LocalBus(one)
            .request("gossip.why", new JsonObject().put("name", "node-3"))
            .await(10, TimeUnit.SECONDS);
    Schemas.assertValid("why", stored);
    Vote vote = Why.ofJson(stored).vote().orElseThrow();
    assertEquals(List.of("node-1", "node-2", "node-3"), vote.voters().stream().sorted().toList());
    assertEquals("node-1", vote.leader());
    assertEquals(List.of(), vote.missing());
    assertEquals(term, vote.term());
    assertTrue(begun <= vote.leaderSince() && vote.leaderSince() < vote.since(), stored::encode);
    Why leader = GossipClient.create(two).why("node-1").await(10, TimeUnit.SECONDS);
    assertEquals(vote.leaderSince(), leader.vote().orElseThrow().leaderSince());
    assertTrue(
        leader.sentences().get(1).contains("; it has been the leader since "), leader::toString);

    Managers.nodeOf(last).close().await(10, TimeUnit.SECONDS); // without a leave, as if killed
    Waiting.until(
        one,
        30,
        () -> metrics(one, web.actualPort()),
        text -> text.contains("\ngossip_voting_missing 1.0\n"));
    Why away = GossipClient.create(one).why("node-3").await(10, TimeUnit.SECONDS);
    assertEquals(List.of("node-3"), away.vote().orElseThrow().missing());
    assertTrue(
        away.sentences().get(1).endsWith(" The other voters have a quorum without it."),
        away::toString);
    long past = System.currentTimeMillis();
    Why then = GossipClient.create(one).why("node-3", past).await(10, TimeUnit.SECONDS);
    assertTrue(then.vote().isEmpty(), "who voted in the past is not known");
  }
}
