package io.gossip.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.Addresses;
import io.gossip.config.member.ConfigFile;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.internal.Problem;
import io.gossip.node.GossipOptions;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The dashboards of a member that {@link Gossip} has started. */
@Timeout(60)
class SharedDashboardTest {
  private final Vertx vertx = Vertx.vertx();
  private final Router router = Router.router(vertx);
  private final GossipOptions peer =
      new GossipOptions().setName("a").setHost("127.0.0.1").setPort(0);
  private final WebOptions web = new WebOptions().setPort(LoopbackPorts.next());
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void aClientThatAppearsLocalNeedsTheToken() throws Exception {
    Gossip gossip = Gossip.start(vertx, null, peer, web).await();
    String token = gossip.mount(router, "/gossip").await().ownerToken().orElseThrow();
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();

    assertThat(status(request(port, "/gossip/api/v1/members"))).isIn(401, 403);
    assertThat(
            status(
                request(web.getPort(), "/api/v1/leave")
                    .header("content-type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{}"))))
        .isIn(401, 403);
    assertThat(status(request(port, "/gossip/health/live").header("x-forwarded-for", "192.0.2.1")))
        .isEqualTo(200);
    assertThat(
            status(
                request(port, "/gossip/api/v1/members")
                    .header("x-forwarded-for", "192.0.2.1")
                    .header("authorization", "Bearer " + token)))
        .isEqualTo(200);
  }

  @Test
  void allUsersMountOneDashboardWhichEndsWithTheMember() {
    Gossip first = Gossip.start(vertx, null, peer, null).await();
    Gossip second = Gossip.start(vertx, null, peer, null).await();
    String token = first.mount(router, "/a").await().ownerToken().orElseThrow();
    first.close().await();

    assertThat(second.mount(router, "/b").await().ownerToken()).contains(token);
    assertThatThrownBy(() -> first.mount(router, "/c").await()).hasMessageContaining("closed");
    second.close().await();
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "token"})
  void optionsForAPrivatePortDoNotOpenTheApplicationsPort(String actions) throws Exception {
    Gossip gossip =
        Gossip.start(vertx, null, peer, web.setActions(actions).setReading("open")).await();
    gossip.mount(router, "/gossip").await();
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();

    assertThat(status(request(web.getPort(), "/api/v1/members"))).isEqualTo(200);
    assertThat(status(request(port, "/gossip/api/v1/members"))).isEqualTo(401);
    assertThat(status(request(port, "/gossip/metrics"))).isEqualTo(401);
  }

  @Test
  void variablesKeepTheSafeDefaultAndApplyWithoutAPort() {
    JsonObject file =
        JsonObject.of("web", JsonObject.of("maxStreams", 7, "tlsCertificate", "web.pem"));
    var withPort = ConfigFile.read(file, Map.of("GOSSIP_WEB", "127.0.0.1:81"));
    var withoutPort =
        ConfigFile.read(file, Map.of("GOSSIP_WEB", "off", "GOSSIP_WEB_USERS", "users"));

    assertThat(DashboardOptions.ownPort(withPort).getActions()).isEqualTo("token");
    assertThat(DashboardOptions.ownPort(withoutPort)).isNull();
    assertThat(DashboardOptions.mounted(withoutPort))
        .extracting(
            WebOptions::getActions,
            WebOptions::getUsers,
            WebOptions::getMaxStreams,
            WebOptions::getTlsCertificate)
        .containsExactly("token", "users", 7, null);
  }

  @Slow
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFindingIsStoredOnce(boolean withOwnPort) throws Exception {
    StorageOptions storage = new StorageOptions().setKind("memory");
    Gossip gossip = Gossip.start(vertx, storage, peer, withOwnPort ? web : null).await();
    gossip.mount(router, "/gossip").await();
    Problem problem = new Problem("planted", "", false, "Title", "Text", "", List.of(), 0);
    Supplier<Future<List<String>>> stored =
        () ->
            vertx
                .eventBus()
                .<JsonObject>request(new Addresses("gossip").film(), new JsonObject())
                .map(
                    film ->
                        film.body().getJsonArray("notes", new JsonArray()).stream()
                            .map(note -> ((JsonObject) note).getString("type"))
                            .filter(type -> type.contains("planted"))
                            .toList());

    Runnable end = LocalMember.of(vertx, "gossip").monitoring().report(() -> List.of(problem));
    Waiting.until(vertx, 25, stored, types -> !types.isEmpty());
    end.run();

    assertThat(Waiting.until(vertx, 25, stored, types -> types.size() > 1)).doesNotHaveDuplicates();
  }

  private static HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  private int status(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
