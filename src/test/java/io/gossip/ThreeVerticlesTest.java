package io.gossip;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The README's application as a real cluster. It belongs to the quick tests, however long it takes.
 */
class ThreeVerticlesTest {
  private record Member(Vertx vertx, HttpClient http, WebVerticle web, Set<String> events) {}

  @TempDir private Path directory;
  private final List<Member> members = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    Future.join(members.stream().map(member -> member.vertx().close()).toList()).await(60, SECONDS);
  }

  @Test
  void membersMeetAndOneRejoinsFromItsStoreWithoutSeeds() throws Exception {
    int seedPort = LoopbackPorts.next();
    List<String> seeds = List.of("127.0.0.1:" + seedPort);
    Member a = start("a", seedPort, List.of());
    start("b", LoopbackPorts.next(), seeds);
    Member c = start("c", LoopbackPorts.next(), seeds);
    Map<String, String> allAlive = Map.of("a", "alive", "b", "alive", "c", "alive");
    for (Member member : members) {
      awaitStates(member, allAlive);
    }

    c.vertx().close().await(60, SECONDS);
    members.remove(c);
    awaitStates(a, Map.of("a", "alive", "b", "alive", "c", "left"));
    Waiting.until(
        a.vertx(),
        60,
        () -> Future.succeededFuture(a.events()),
        events -> events.contains("member-leave c"));
    assertThat(a.events()).contains("member-join b", "member-join c");

    awaitStates(start("c", LoopbackPorts.next(), List.of()), allAlive);
    awaitStates(a, allAlive);
  }

  private Member start(String name, int port, List<String> seeds) throws Exception {
    Vertx vertx = Vertx.vertx();
    Member member =
        new Member(
            vertx,
            vertx.createHttpClient(),
            new WebVerticle(new WebOptions().setPort(0)),
            ConcurrentHashMap.newKeySet());
    members.add(member);
    vertx
        .eventBus()
        .<JsonObject>localConsumer(
            "gossip.members", event -> member.events().add(describe(event.body())));
    StorageOptions storage =
        new StorageOptions().setFile(directory.resolve(name + ".db").toString());
    GossipOptions gossip =
        new GossipOptions().setName(name).setHost("127.0.0.1").setPort(port).setSeeds(seeds);
    vertx
        .deployVerticle(new StorageVerticle(storage))
        .compose(id -> vertx.deployVerticle(new GossipVerticle(gossip)))
        .compose(id -> vertx.deployVerticle(member.web()))
        .await(60, SECONDS);
    return member;
  }

  private static String describe(JsonObject event) {
    return event.getString("type") + " " + event.getJsonObject("member").getString("name");
  }

  private static void awaitStates(Member member, Map<String, String> expected) throws Exception {
    Waiting.until(member.vertx(), 60, () -> states(member), expected::equals);
  }

  private static Future<Map<String, String>> states(Member member) {
    return Owner.body(member.http(), member.web().url() + "/api/v1/members")
        .map(
            body ->
                body.toJsonObject().getJsonArray("members").stream()
                    .map(JsonObject.class::cast)
                    .collect(
                        Collectors.toMap(
                            each -> each.getString("name"), each -> each.getString("state"))));
  }
}
