package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.interop.LoopbackPorts;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.net.BindException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortClaimTest {
  private final Vertx vertx = Vertx.vertx();
  private int port;

  /** Vert.x shares only servers that name their port, so port 0 would prove nothing. */
  @BeforeEach
  void findFreePort() {
    port = LoopbackPorts.next();
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  private HttpServer application(String host) throws Exception {
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.response().end("orders"))
        .listen(port, host)
        .await(30, SECONDS);
  }

  private Site dashboard(String host) throws Exception {
    return new Site(vertx, new WebOptions().setHost(host).setPort(port));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost"})
  void refusesTheApplicationsPort(String host) throws Exception {
    HttpServer application = application(host);
    String message = assertThrows(BindException.class, () -> dashboard(host)).getMessage();
    assertTrue(message.contains(host + ":" + port) && message.contains("GossipDashboard"), message);
    Site client = new Site(vertx, "", port, new HttpClientOptions().setKeepAlive(false));
    for (int i = 0; i < 4; i++) {
      assertEquals("orders", client.get("/orders").body());
    }
    application.close().await(30, SECONDS);
    assertEquals(200, dashboard(host).get("/").status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost"})
  void applicationCannotShareTheDashboardsPort(String host) throws Exception {
    Site dashboard = dashboard(host);
    assertThrows(BindException.class, () -> application(host));
    assertEquals(200, dashboard.get("/").status());
  }

  @Test
  void secondInstanceIsToldToDeployOnce() throws Exception {
    DeploymentOptions two =
        new DeploymentOptions().setInstances(2).setConfig(JsonObject.of("port", port));
    String message =
        assertThrows(
                BindException.class,
                () -> vertx.deployVerticle(WebVerticle.class.getName(), two).await(30, SECONDS))
            .getMessage();
    assertTrue(message.contains("deploy it once"), message);
    assertEquals(200, dashboard("127.0.0.1").get("/").status());
  }
}
