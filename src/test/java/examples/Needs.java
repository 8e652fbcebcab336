package examples;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.gossip.integration.resolver.GossipResolver;
import io.gossip.integration.resolver.ServiceAddress;
import io.gossip.member.Member;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.endpoint.LoadBalancer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Minimal examples of common tasks. */
final class Needs {
  private final Vertx vertx;
  private final GossipClient client;

  Needs(Vertx vertx) {
    this.vertx = vertx;
    this.client = GossipClient.create(vertx);
  }

  void changes(Consumer<String> log) {
    // tag::changes[]
    client.onMembers(event -> log.accept(event.type().text() + " " + event.member().name()));
    // end::changes[]
  }

  void restarts(Map<String, ?> sessionsByMember) {
    // tag::restarts[]
    client.onMembers(
        event -> {
          if (event.restarted()) {
            sessionsByMember.remove(event.member().name());
          }
        });
    // end::restarts[]
  }

  Future<List<Member>> group() {
    // tag::group[]
    LiveGroup group = client.group("role", "web");
    return group.ready().map(ready -> group.members()); // empty until the group is ready
    // end::group[]
  }

  Future<Buffer> service() {
    HttpClient httpClient =
        vertx
            .httpClientBuilder()
            .withAddressResolver(GossipResolver.create())
            .withLoadBalancer(LoadBalancer.ROUND_ROBIN)
            .build();
    RequestOptions target =
        new RequestOptions().setServer(new ServiceAddress("orders")).setHost("orders").setPort(80);
    return httpClient
        .request(target.setURI("/"))
        .compose(request -> request.send().compose(HttpClientResponse::body))
        .eventually(httpClient::close); // Vert.x closes a client as soon as it is unreachable.
  }

  void flag(Consumer<Object> apply) {
    // tag::flag[]
    client.state().register("newCheckout").onChange(flag -> flag.value().ifPresent(apply));
    // end::flag[]
  }

  Future<Void> setFlag() {
    // tag::set[]
    return client.state().register("newCheckout").set(true);
    // end::set[]
  }

  void events(Consumer<JsonObject> apply) {
    client.onEvent("deploy", apply::accept);
  }

  Future<?> event() {
    return client.event("deploy", new JsonObject().put("version", 2));
  }

  static Future<?> job(Gossip gossip, Duration period, Supplier<Future<?>> cleanUp) {
    return gossip.schedule("clean-up", period, (due, token) -> cleanUp.get());
  }
}
