package io.gossip.integration.discovery;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.client.GossipClient;
import io.gossip.client.MemberList;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.servicediscovery.Record;
import io.vertx.servicediscovery.ServiceDiscovery;
import io.vertx.servicediscovery.types.HttpEndpoint;
import io.vertx.servicediscovery.types.MessageSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GossipServiceExporterTest {
  private static final String NEW_HOST = "10.9.9.9";

  private final Vertx vertx = Vertx.vertx();
  private final GossipClient client = GossipClient.create(vertx);

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  /** Which endpoints are the member's own depends on its address. */
  @Test
  void aPeerThatMovesAnnouncesItsServicesAtTheNewAddress() throws Exception {
    FakeGossip.create(vertx);
    ServiceDiscovery discovery = ServiceDiscovery.create(vertx);
    await(discovery.registerServiceExporter(new GossipServiceExporter(), new JsonObject()));
    String record =
        "record."
            + await(discovery.publish(HttpEndpoint.createRecord("api", NEW_HOST, 80, "/")))
                .getRegistration();
    awaitKeys(Set.of(record));
    move();
    awaitKeys(Set.of(record, "service.api"));
    discovery.close();
    awaitKeys(Set.of());
  }

  @Test
  void aRecordWithoutALocationDoesNotBlockTheOthers() throws Exception {
    FakeGossip.create(vertx);
    ServiceDiscovery discovery = ServiceDiscovery.create(vertx);
    await(discovery.registerServiceExporter(new GossipServiceExporter(), new JsonObject()));
    Record nowhere = new Record().setName("odd").setType(HttpEndpoint.TYPE);
    String odd = "record." + await(discovery.publish(nowhere)).getRegistration();
    awaitKeys(Set.of(odd));
    String good =
        "record."
            + await(discovery.publish(HttpEndpoint.createRecord("api", NEW_HOST, 80, "/")))
                .getRegistration();
    awaitKeys(Set.of(odd, good));
  }

  private Future<Record> publish(String host) {
    ServiceDiscovery discovery = ServiceDiscovery.create(vertx);
    return discovery
        .registerServiceExporter(new GossipServiceExporter(), new JsonObject())
        .compose(registered -> discovery.publish(HttpEndpoint.createRecord("api", host, 80, "/")));
  }

  @Test
  void recordsAreRemovedWithTheirExportersVerticleAndWithTheProcess() throws Exception {
    FakeGossip.create(vertx);
    String host = await(client.self()).address().host();
    Promise<Record> published = Promise.promise();
    String id = await(vertx.deployVerticle(context -> publish(host).onComplete(published)));
    Set<String> keys =
        Set.of("record." + published.future().result().getRegistration(), "service.api");
    awaitKeys(keys);
    assertEquals(keys, TransientKeys.of(FakeGossip.SELF, await(client.state().list()).entries()));
    await(vertx.undeploy(id));
    assertEquals(List.of(), await(client.state().list()).entries());
  }

  /** Meanwhile the peer rejects writes. */
  @Test
  void recordsPublishedDuringALeaveAreAnnouncedAfterTheRejoin() throws Exception {
    FakeGossip.create(vertx);
    ServiceDiscovery discovery = ServiceDiscovery.create(vertx);
    await(discovery.registerServiceExporter(new GossipServiceExporter(), new JsonObject()));
    String before =
        "record."
            + await(discovery.publish(MessageSource.createRecord("a", "a"))).getRegistration();
    awaitKeys(Set.of(before));
    await(client.leave());
    CountDownLatch tried = new CountDownLatch(1);
    vertx
        .eventBus()
        .addInboundInterceptor(
            delivery -> {
              if (delivery.message().address().equals(Addresses.DEFAULT.stateSet())) {
                tried.countDown();
              }
              delivery.next();
            });
    String meanwhile =
        "record."
            + await(discovery.publish(MessageSource.createRecord("b", "b"))).getRegistration();
    assertTrue(tried.await(20, TimeUnit.SECONDS));
    assertThrows(ReplyException.class, () -> await(client.state().set("after", "that attempt")));
    await(client.rejoin());
    awaitKeys(Set.of(before, meanwhile));
  }

  private void awaitKeys(Set<String> keys) throws Exception {
    Waiting.until(
        vertx,
        20,
        () ->
            client
                .state()
                .list()
                .map(
                    list ->
                        list.of(FakeGossip.SELF).entries().stream()
                            .map(entry -> entry.key())
                            .collect(Collectors.toSet())),
        keys::equals);
  }

  /** The peer's next event reports its new address. */
  private void move() throws Exception {
    MemberList list = await(client.members());
    Member old = list.members().get(0);
    assertEquals(FakeGossip.SELF, old.name());
    Member moved =
        new Member(
            old.name(),
            MemberAddress.parse(NEW_HOST + ":7946"),
            old.state(),
            old.incarnation() + 1,
            old.tags(),
            old.since(),
            old.self(),
            old.dialect(),
            old.details());
    MemberEvent event =
        new MemberEvent(
            list.run(),
            list.seq() + 1,
            old.since(),
            MemberEventType.UPDATE,
            moved,
            MemberCounts.of(list.members()),
            "",
            Evidence.NONE);
    new LocalBus(vertx).publish(Addresses.DEFAULT.members(), MemberJson.encode(event));
  }
}
