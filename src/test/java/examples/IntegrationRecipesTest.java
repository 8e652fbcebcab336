package examples;

import static examples.ThreeMembers.ALL_INSTANCES;
import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LocalHttp;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.harness.Poll;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BasicAuthHandler;
import io.vertx.servicediscovery.ServiceDiscovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the recipes for Vert.x integrations on three members with four verticle instances each. */
@NullMarked
@Slow
@Timeout(180)
class IntegrationRecipesTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);

  private final ThreeMembers members = new ThreeMembers();

  @BeforeEach
  void start() throws Exception {
    members.start();
  }

  @AfterEach
  void close() throws Exception {
    members.close();
  }

  @Test
  void anAdvertisedServiceReceivesRequestsInEveryInstance() throws Exception {
    AtomicInteger instances = new AtomicInteger();
    members.run(
        (vertx, client) -> WebPeer.advertise(vertx, client, "api-" + instances.incrementAndGet()));
    members.awaitReplication();
    var callers =
        members.run(
            (vertx, client) -> Future.succeededFuture(LoadBalancing.client(vertx, "gossip")));

    List<String> responders = new ArrayList<>();
    for (var caller : callers) {
      for (int member = 0; member < 3; member++) {
        responders.add(await(LoadBalancing.ask(caller)));
      }
    }
    assertThat(Set.copyOf(responders)).hasSize(ALL_INSTANCES);
  }

  @Test
  void everyInstanceCallsAServiceByName() throws Exception {
    var server =
        await(
            members
                .vertx(0)
                .createHttpServer()
                .requestHandler(request -> request.response().end("tea"))
                .listen(0, "127.0.0.1"));
    await(
        GossipClient.create(members.vertx(0))
            .setTag("service.orders", Integer.toString(server.actualPort())));
    members.awaitReplication();

    assertThat(members.run((vertx, client) -> new Needs(vertx).service().map(Object::toString)))
        .containsOnly("tea");
  }

  @Test
  void everyInstanceFindsOneRecordPerMember() throws Exception {
    for (Vertx vertx : members.all()) {
      await(
          vertx.deployVerticle(
              context ->
                  ServiceRecords.discovery(vertx, "gossip")
                      .compose(discovery -> ServiceRecords.publish(discovery, "127.0.0.1", 8080))));
    }

    for (var discovery :
        members.run((vertx, client) -> Future.succeededFuture(ServiceDiscovery.create(vertx)))) {
      POLL.untilEqual("the records", 3, () -> await(ServiceRecords.find(discovery)).size());
    }
  }

  @Test
  void everyInstanceReadsASetting() throws Exception {
    members.run((vertx, client) -> GroupSettings.limit(vertx, "gossip", 100));
    members.awaitReplication();
    await(GroupSettings.limit(members.vertx(0), "gossip", 200));
    members.awaitReplication();

    assertThat(members.run((vertx, client) -> GroupSettings.retriever(vertx, "gossip").getConfig()))
        .extracting(config -> config.getInteger("limit"))
        .containsOnly(200);
  }

  @Test
  void everyInstanceIsHealthy() throws Exception {
    for (var checks :
        members.run((vertx, client) -> Future.succeededFuture(HealthAndMetrics.checks(vertx)))) {
      POLL.untilEqual("health", true, () -> await(checks.checkStatus()).getUp());
    }
  }

  @Test
  void aSharedRegistryCountsEachMemberOnce() throws Exception {
    Map<Vertx, SimpleMeterRegistry> registries = new ConcurrentHashMap<>();
    members.run(
        (vertx, client) ->
            HealthAndMetrics.bind(
                    vertx, registries.computeIfAbsent(vertx, first -> new SimpleMeterRegistry()))
                .read());

    for (SimpleMeterRegistry registry : registries.values()) {
      assertThat(registry.get("gossip.members").tag("state", "alive").gauges())
          .extracting(gauge -> gauge.value())
          .containsExactly(3.0);
    }
  }

  @Test
  void everyInstanceServesTheDashboardBehindTheLogin() throws Exception {
    List<Integer> ports =
        members.run(
            (vertx, client) -> {
              Router router = Router.router(vertx);
              var login =
                  BasicAuthHandler.create(
                      credentials -> Future.succeededFuture(User.fromName("support")));
              return DashboardLogin.mount(vertx, router, login)
                  .compose(
                      mounted ->
                          vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                  .map(server -> server.actualPort());
            });

    String login = new UsernamePasswordCredentials("support", "secret").toHttpAuthorization();
    for (int port : ports) {
      var list =
          LocalHttp.get(
              members.vertx(0),
              port,
              "/gossip/api/v1/members",
              request ->
                  request
                      .putHeader("authorization", login)
                      .send()
                      .compose(HttpClientResponse::body));
      assertThat(await(list).toJsonObject().getJsonArray("members")).hasSize(3);
    }
  }
}
