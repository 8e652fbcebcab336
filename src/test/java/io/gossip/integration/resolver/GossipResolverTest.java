package io.gossip.integration.resolver;

import static examples.LoadBalancing.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.Dialect;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberState;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.endpoint.LoadBalancer;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@OnOldestVertx
class GossipResolverTest {
  private static final int REFRESH_MILLIS = 100;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  @Slow
  void aClosedResolverStopsAskingThePeer() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    new LocalBus(vertx)
        .serve(
            Addresses.DEFAULT.list(),
            body -> {
              asked.incrementAndGet();
              return Future.succeededFuture(MemberJson.encodeList("r", 0, List.of()));
            });
    GossipResolver resolver =
        GossipResolver.create(
            new ResolverOptions().setPrefer("rtt").setRttRefreshMillis(REFRESH_MILLIS));
    vertx.httpClientBuilder().withAddressResolver(resolver).build();
    vertx.httpClientBuilder().withAddressResolver(resolver).build();
    Waiting.until(vertx, 20, () -> Future.succeededFuture(asked.get()), count -> count > 6);
    resolver.close();
    vertx.timer(REFRESH_MILLIS, TimeUnit.MILLISECONDS).await(10, TimeUnit.SECONDS);
    int last = asked.get();
    vertx.timer(5 * REFRESH_MILLIS, TimeUnit.MILLISECONDS).await(10, TimeUnit.SECONDS);
    assertEquals(last, asked.get());
  }

  /** Servers of {@code api} on loopback, each of which responds with its name. */
  private final class Servers {
    final Map<String, Member> members = new ConcurrentHashMap<>();
    final LocalBus bus = new LocalBus(vertx);

    void answering() {
      bus.serve(
          Addresses.DEFAULT.list(),
          body -> Future.succeededFuture(MemberJson.encodeList("r", 0, members.values())));
    }

    void add(String name, String zone, double rttMillis) throws Exception {
      Router router = Router.router(vertx); // refuses a request without a Host
      router.route().handler(request -> request.end(name));
      int port =
          vertx
              .createHttpServer()
              .requestHandler(router)
              .listen(0, "127.0.0.1")
              .await(10, TimeUnit.SECONDS)
              .actualPort();
      members.put(name, server(name, port, zone, rttMillis));
    }

    void distance(String name, double rttMillis) {
      Member member = members.get(name);
      int port = Integer.parseInt(member.tags().get("service.api"));
      members.put(name, server(name, port, member.tags().get("zone"), rttMillis));
    }

    private static Member server(String name, int port, String zone, double rttMillis) {
      return new Member(
          name,
          MemberAddress.parse("127.0.0.1:7946"),
          MemberState.ALIVE,
          1,
          Map.of("zone", zone, "service.api", Integer.toString(port)),
          1,
          name.equals("self"),
          Dialect.SERF,
          new MemberDetails(
              OptionalLong.empty(),
              OptionalDouble.of(rttMillis),
              OptionalDouble.empty(),
              Optional.empty()));
    }
  }

  private HttpClient client(ResolverOptions options) {
    return vertx
        .httpClientBuilder()
        .withAddressResolver(GossipResolver.create(options))
        .withLoadBalancer(LoadBalancer.ROUND_ROBIN)
        .build();
  }

  @Test
  void requestsStayInTheirZone() throws Exception {
    Servers servers = new Servers();
    servers.add("a", "z1", 1);
    servers.add("b", "z2", 1);
    servers.add("self", "z2", 0);
    servers.answering();
    HttpClient client = client(new ResolverOptions().setPrefer("zone"));
    Set<String> answered = new TreeSet<>();
    for (int i = 0; i < 6; i++) {
      answered.add(ask(client).await(10, TimeUnit.SECONDS));
    }
    assertEquals(Set.of("b", "self"), answered);
  }

  /** Servers reject a Host header whose port is ambiguous. */
  @Test
  void anIpv6ServerGetsAValidHostHeader() throws Exception {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> request.response().end("" + request.authority()))
            .listen(0, "::1")
            .await(10, TimeUnit.SECONDS)
            .actualPort();
    Servers servers = new Servers();
    Member member =
        new Member(
            "a",
            MemberAddress.parse("[::1]:7946"),
            MemberState.ALIVE,
            1,
            Map.of("service.api", Integer.toString(port)),
            1,
            false,
            Dialect.SERF,
            MemberDetails.NONE);
    servers.members.put("a", member);
    servers.answering();
    HttpClient client = client(new ResolverOptions());
    assertEquals("api", ask(client).await(10, TimeUnit.SECONDS));
    assumeTrue(VertxInternal.version().startsWith("5.0."), "newer Vert.x sends no Host by itself");
    assertEquals(
        "[::1]:" + port,
        client
            .request(new RequestOptions().setServer(new ServiceAddress("api")))
            .compose(request -> request.send().compose(HttpClientResponse::body))
            .map(Buffer::toString)
            .await(10, TimeUnit.SECONDS));
  }

  /** A new round-trip time causes no event, so the members have to be read again. */
  @Test
  void requestsGoToTheCurrentlyNearestServer() throws Exception {
    Servers servers = new Servers();
    servers.add("a", "", 1);
    servers.add("b", "", 30);
    servers.answering();
    ResolverOptions options =
        new ResolverOptions().setPrefer("rtt").setRttRefreshMillis(REFRESH_MILLIS);
    HttpClient client = client(options);
    for (int i = 0; i < 4; i++) {
      assertEquals("a", ask(client).await(10, TimeUnit.SECONDS));
    }
    servers.distance("a", 60);
    Waiting.until(vertx, 20, () -> ask(client), "b"::equals);
  }

  @Test
  void withoutAServerARequestFailsWithoutWaiting() {
    new Servers().answering();
    HttpClient client = client(new ResolverOptions().setWaitMillis(600_000));
    Future<String> asked = ask(client);
    assertThrows(Exception.class, () -> asked.await(10, TimeUnit.SECONDS));
    assertTrue(asked.failed(), "it still waits");
  }

  @Test
  @Slow
  void theFirstRequestsWaitForTheListUpToTheirLimit() throws Exception {
    HttpClient patient = client(new ResolverOptions().setWaitMillis(600_000));
    Future<String> early = ask(patient);
    Future<String> hasty = ask(client(new ResolverOptions().setWaitMillis(1)));
    assertThrows(Exception.class, () -> hasty.await(10, TimeUnit.SECONDS));
    assertTrue(hasty.failed(), "it still waits");
    assertFalse(early.isComplete());
    Servers servers = new Servers();
    servers.add("a", "", 1);
    servers.answering();
    assertEquals("a", early.await(10, TimeUnit.SECONDS));
  }
}
