package io.gossip.app;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.LocalHttp;
import io.gossip.client.GossipClient;
import io.gossip.member.Member;
import io.gossip.node.GossipOptions;
import io.gossip.storage.StorageOptions;
import io.gossip.testing.FakeGossip;
import io.gossip.web.WebOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@link Gossip} with a running {@link FakeGossip}. */
@NullMarked
@Timeout(60)
class SharedFakeTest {
  private static final String FILE_PROPERTY = "vertx.gossip.config";

  private final Vertx vertx = Vertx.vertx();
  private final Router router = Router.router(vertx);
  private final GossipOptions options =
      new GossipOptions().setName("real").setHost("127.0.0.1").setPort(0);

  @BeforeEach
  void useTheProductionFile() {
    System.setProperty(FILE_PROPERTY, "conf/member/vertx-gossip.yaml");
  }

  @AfterEach
  void close() throws Exception {
    System.clearProperty(FILE_PROPERTY);
    await(vertx.close());
  }

  @Test
  void everyFormOfStartSharesTheFakeAndIgnoresItsOptions(@TempDir Path folder) throws Exception {
    assertThatThrownBy(() -> await(Gossip.start(vertx))).hasMessageContaining("NODE_NAME");
    FakeGossip.create(vertx);
    StorageOptions storage = new StorageOptions().setFile(folder.resolve("gossip.db").toString());

    assertThat(name(Gossip.start(vertx, storage, options, new WebOptions().setPort(0))))
        .isEqualTo(FakeGossip.SELF);
    assertThat(name(Gossip.start(vertx))).isEqualTo(FakeGossip.SELF);
    assertThat(name(Gossip.start(vertx, config("name", "${NODE_NAME}"))))
        .isEqualTo(FakeGossip.SELF);
    assertThat(folder).isEmptyDirectory();
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  void theFakeOutlastsTheApplication() throws Exception {
    FakeGossip.create(vertx).join("other");
    for (int run = 0; run < 2; run++) {
      String id =
          await(vertx.deployVerticle(MemberVerticle::new, new DeploymentOptions().setInstances(4)));
      await(vertx.undeploy(id));
      assertThat(await(GossipClient.create(vertx).group().ready()))
          .extracting(Member::name)
          .containsExactly("other", FakeGossip.SELF);
    }
  }

  @Test
  void theDashboardShowsTheFakeUntilTheLastShareEnds() throws Exception {
    FakeGossip.create(vertx).join("db-1");
    Gossip gossip = await(Gossip.start(vertx));
    String token = await(gossip.mount(router, "/gossip")).ownerToken().orElseThrow();
    int port =
        await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();

    assertThat(members(port, token)).contains("db-1");
    assertThat(members(port, "wrong")).doesNotContain("db-1");
    await(gossip.close());
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  void aClosedFakeIsNoLongerShared() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    Gossip gossip = await(Gossip.start(vertx));
    await(fake.close());

    assertThatThrownBy(() -> await(gossip.mount(router, "/gossip")))
        .hasMessageContaining("call Gossip.start again");
    assertThat(name(Gossip.start(vertx, null, options, null))).isEqualTo("real");
  }

  @Test
  void aCallWithAnotherAddressStartsARealMember() throws Exception {
    FakeGossip.create(vertx);

    assertThat(name(Gossip.start(vertx, null, options.setAddress("a"), null))).isEqualTo("real");
    assertThat(name(Gossip.start(vertx, JsonObject.of("gossip", options.setAddress("b").toJson()))))
        .isEqualTo("real");
  }

  @Test
  void aFakeWithAnotherAddressIsSharedOnlyIfThatIsConfigured(@TempDir Path folder)
      throws Exception {
    FakeGossip.create(vertx, "a").join("in-a");
    JsonObject withoutAddress = JsonObject.of("name", "real", "host", "127.0.0.1", "port", 0);
    assertThat(name(Gossip.start(vertx, JsonObject.of("gossip", withoutAddress))))
        .isEqualTo("real");

    FakeGossip.create(vertx, "b").join("in-b");
    assertThat(firstMember(config("address", "b"))).isEqualTo("in-b");
    Path file = Files.writeString(folder.resolve("test.json"), config("address", "a").encode());
    System.setProperty(FILE_PROPERTY, file.toString());
    assertThat(firstMember(new JsonObject())).isEqualTo("in-a");
  }

  private static JsonObject config(String option, String value) {
    return JsonObject.of("gossip", JsonObject.of(option, value));
  }

  private static String name(Future<Gossip> started) throws Exception {
    return await(await(started).client().self()).name();
  }

  private String firstMember(JsonObject config) throws Exception {
    return await(await(Gossip.start(vertx, config)).client().group().ready()).get(0).name();
  }

  private String members(int port, String token) throws Exception {
    return await(
            LocalHttp.get(
                vertx,
                port,
                "/gossip/api/v1/members",
                request ->
                    request
                        .putHeader("authorization", "Bearer " + token)
                        .send()
                        .compose(HttpClientResponse::body)))
        .toString();
  }
}
