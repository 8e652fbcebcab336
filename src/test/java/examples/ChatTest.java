package examples;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.interop.LoopbackPorts;
import io.gossip.testing.FakeGossip;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Slow
@Timeout(120)
class ChatTest {
  private final ThreeMembers members = new ThreeMembers();
  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    members.close();
    await(vertx.close());
  }

  /** Deploys four instances, and returns their port. */
  private int deploy(Vertx member, int announceSeconds) throws Exception {
    Path users = Files.writeString(folder.resolve("users"), "user.ada=secret\nuser.bob=secret\n");
    int port = LoopbackPorts.next();
    JsonObject config =
        JsonObject.of("host", "127.0.0.1", "port", port, "users", users.toString())
            .put("announceSeconds", announceSeconds);
    var options = new DeploymentOptions().setConfig(config).setInstances(ThreeMembers.INSTANCES);
    within(60, member.deployVerticle(Chat::new, options));
    return port;
  }

  @Test
  void worksAcrossThreeMembers() throws Exception {
    members.startWithSharedData();
    int[] ports = new int[3];
    for (int i = 0; i < 3; i++) {
      ports[i] = deploy(members.vertx(i), 2); // announces every 2 s
    }
    ChatClient ada = new ChatClient("ada");
    assertThat(ada.say(ports[0], "hello")).isEqualTo(401);
    assertThat(ada.login(ports[0])).isEqualTo(200);
    BlockingQueue<String> announced = new LinkedBlockingQueue<>();
    ada.listen(ports[1], text -> (text.startsWith("It is") ? announced : heard).add(text));
    String first = announced.take();

    for (int i = 1; i <= 10; i++) {
      assertThat(ada.say(ports[i % 3], "number " + i)).isEqualTo(204);
      assertThat(heard.take()).isEqualTo("ada: number " + i);
    }
    assertThat(ada.say(ports[2], "too many")).isEqualTo(429);
    assertThat(announced.take()).isGreaterThan(first);
    assertThat(ada.logout(ports[0])).isEqualTo(302);
    assertThat(ada.say(ports[1], "gone")).isEqualTo(401);
    assertThat(heard).isEmpty();
  }

  @Test
  void theClockOfAFakeEndsWindowsAndSessionsAndRunsTheJob() throws Exception {
    FakeGossip fake = FakeGossip.create(vertx);
    await(fake.advance(Duration.ZERO));
    int port = deploy(vertx, 3_600);
    ChatClient ada = new ChatClient("ada");
    ada.login(port);
    for (int i = 0; i < 10; i++) {
      assertThat(ada.say(port, "hello")).isEqualTo(204);
    }

    await(fake.advance(Duration.ofMillis(59_999)));
    assertThat(ada.say(port, "hello")).isEqualTo(429);
    await(fake.advance(Duration.ofMillis(1)));
    assertThat(ada.say(port, "hello")).isEqualTo(204);

    await(fake.advance(Duration.ofMinutes(30)));
    ada.listen(port, heard::add);
    assertThat(ada.say(port, "still here")).isEqualTo(204);
    assertThat(heard.poll(30, SECONDS)).isEqualTo("ada: still here");

    await(fake.advance(Duration.ofHours(1)));
    assertThat(heard.poll(30, SECONDS)).matches("It is .*:00:00Z");
    assertThat(ada.say(port, "too late")).isEqualTo(401);
  }

  @Test
  void theShortestCallsWork() throws Exception {
    FakeGossip.create(vertx);
    Gossip gossip = await(Gossip.start(vertx));
    Router router = Router.router(vertx);
    WebCalls.sessions(gossip, router);
    router
        .route()
        .handler(
            rc -> {
              Object seen = rc.session().data().putIfAbsent("seen", true);
              rc.response().setStatusCode(seen == null ? 201 : 200).end();
            });
    var server = vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1");
    ChatClient ada = new ChatClient("ada");

    assertThat(ada.say(await(server).actualPort(), "")).isEqualTo(201);
    assertThat(ada.say(await(server).actualPort(), "")).isEqualTo(200);
    for (int call = 1; call <= 101; call++) {
      assertThat(await(WebCalls.allows(gossip, "ada"))).isEqualTo(call <= 100);
    }
  }
}
