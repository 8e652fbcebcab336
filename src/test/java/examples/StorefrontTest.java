package examples;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LocalHttp;
import io.gossip.Slow;
import io.gossip.harness.Poll;
import io.gossip.interop.LoopbackPorts;
import io.gossip.testing.FakeGossip;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the production example, with its configuration file but no variables, on the fake. */
@NullMarked
@Slow
@Timeout(120)
class StorefrontTest {
  private static final String FILE_PROPERTY = "vertx.gossip.config";
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  private final Vertx vertx = Vertx.vertx();
  private final int port = LoopbackPorts.next();

  @AfterEach
  void close() throws Exception {
    System.clearProperty(FILE_PROPERTY);
    await(vertx.close());
  }

  @Test
  void fourInstancesServeTheFakeMembersAndTheDashboard(@TempDir Path folder) throws Exception {
    System.setProperty(FILE_PROPERTY, "conf/member/vertx-gossip.yaml");
    Path logins = Files.writeString(folder.resolve("logins.properties"), "user.admin=secret");
    JsonObject config =
        JsonObject.of("host", "127.0.0.1", "port", port, "logins", logins.toString());
    FakeGossip fake = FakeGossip.create(vertx);
    fake.join("web-2");

    await(
        vertx.deployVerticle(
            Storefront::new, new DeploymentOptions().setInstances(4).setConfig(config)));

    POLL.untilEqual("both members", "[self, web-2]\n", () -> get("/members"));
    assertThat(get("/gossip/api/v1/members")).contains("web-2");
    fake.fail("web-2");
    POLL.untilEqual("the survivor", "[self]\n", () -> get("/members"));
  }

  private String get(String path) throws Exception {
    String login = new UsernamePasswordCredentials("admin", "secret").toHttpAuthorization();
    return await(
            LocalHttp.get(
                vertx,
                port,
                path,
                request ->
                    request
                        .putHeader("authorization", login)
                        .send()
                        .compose(HttpClientResponse::body)))
        .toString();
  }
}
