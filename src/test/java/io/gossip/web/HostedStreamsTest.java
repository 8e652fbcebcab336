package io.gossip.web;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An open dashboard does not delay a verticle that shuts its server down gracefully. */
@Slow
@Timeout(120)
class HostedStreamsTest {
  private final Vertx vertx = Vertx.vertx();
  private final GossipOptions member = LoopbackPeers.options("web-1");
  private final AtomicInteger shutdownsHandled = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, EVENT_LOOP", "HTTP_2, EVENT_LOOP", "HTTP_1_1, WORKER"})
  void anUndeploymentEndsTheStreamAndKeepsTheApplicationsShutdownHandler(
      HttpVersion version, ThreadingModel threading) throws Exception {
    Application application = new Application();
    application.drained.complete();
    Site site = deploy(application, version, threading);
    openStream(site);
    site.close();
    assertEquals(1, shutdownsHandled.get());
  }

  @Test
  void aStreamThatBeginsWhileTheVerticleDrainsDoesNotDelayIt() throws Exception {
    Application application = new Application();
    Site site = deploy(application, HttpVersion.HTTP_1_1, ThreadingModel.EVENT_LOOP);
    Future<Void> undeployed = vertx.undeploy(application.deploymentID());
    application.stopping.future().await(30, SECONDS);
    openStream(site);
    assertEquals(200, site.get("/gossip/api/v1/members").status());
    application.drained.complete();
    undeployed.await(30, SECONDS);
  }

  @Test
  void theStreamsOfAnotherVerticleContinue() throws Exception {
    Application first = new Application();
    Application second = new Application();
    first.drained.complete();
    second.drained.complete();
    Site stopped = deploy(first, HttpVersion.HTTP_1_1, ThreadingModel.EVENT_LOOP);
    Site running = deploy(second, HttpVersion.HTTP_1_1, ThreadingModel.EVENT_LOOP);
    openStream(stopped);
    LiveStream stream = openStream(running);
    stopped.close();
    String event = JsonObject.of("name", "deploy").encode();
    assertEquals(200, running.postJson("/gossip/api/v1/event", event).status());
    assertTrue(stream.next("user-event").text().contains("deploy"));
  }

  private Site deploy(Application application, HttpVersion version, ThreadingModel threading)
      throws Exception {
    DeploymentOptions options = new DeploymentOptions().setThreadingModel(threading);
    String id = vertx.deployVerticle(application, options).await(60, SECONDS);
    HttpClientOptions client =
        new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false);
    return new Site(vertx, id, application.server.actualPort(), client);
  }

  private static LiveStream openStream(Site site) throws Exception {
    LiveStream stream = site.stream("/gossip/api/v1/events");
    stream.next("now");
    return stream;
  }

  private final class Application extends VerticleBase {
    private final Promise<Void> stopping = Promise.promise();
    private final Promise<Void> drained = Promise.promise();
    private HttpServer server;

    @Override
    public Future<?> start() {
      Router router = Router.router(vertx);
      router
          .route()
          .handler(
              SimpleAuthenticationHandler.create()
                  .authenticate(rc -> Future.succeededFuture(User.fromName("ada"))));
      // A login can continue on a thread that belongs to no verticle.
      router.get().handler(rc -> new Thread(rc::next).start());
      server =
          vertx
              .createHttpServer()
              .connectionHandler(
                  connection ->
                      connection.shutdownHandler(begun -> shutdownsHandled.incrementAndGet()))
              .requestHandler(router);
      return Gossip.start(vertx, null, member, null)
          .compose(gossip -> gossip.mount(router, "/gossip", user -> DashboardRole.ADMIN))
          .compose(mounted -> server.listen(0, "127.0.0.1"));
    }

    @Override
    public Future<?> stop() {
      stopping.complete();
      return drained.future().compose(done -> server.shutdown(1, HOURS));
    }
  }
}
