package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.assembly.DeliveryHolds;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RequestDeadlinesTest {
  private static final DirectRequest REQUEST = new DirectRequest("a", "job", Bytes.EMPTY, 20_000);

  @RegisterExtension final ManualNode manual = new ManualNode();

  private final LocalBus bus = new LocalBus(manual.vertx);
  private final Promise<QueryHeard> heard = Promise.promise();
  private GossipNode node;

  @BeforeEach
  void start() throws Exception {
    node = manual.start();
    bus.serve(
        "gossip.queries.job",
        body -> {
          heard.complete(QueryHeard.ofJson((JsonObject) body));
          return Future.succeededFuture(QueryHeard.answer(Bytes.EMPTY));
        });
  }

  @Test
  void aQueryHandlerLearnsTheRemainingTime() throws Exception {
    BusListener listener =
        new BusListener(
            bus,
            Addresses.DEFAULT,
            node,
            new Deliveries(manual.vertx.getOrCreateContext(), new DeliveryHolds()));
    listener.asked(new IncomingQuery(1, "job", Bytes.EMPTY, "a", ManualNode.START_MILLIS + 20_000));
    assertEquals(20_000, remainingMillis());
  }

  @Test
  void aRequestOnALinkEndsAfterWhatRemainsOfItsTimeout() throws Exception {
    DirectRequests direct = new DirectRequests(bus, Addresses.DEFAULT, node, new LocalMember());
    await(node.call(running -> direct.serve(REQUEST.toJson())));
    assertThat(remainingMillis()).isBetween(1L, 20_000L);
  }

  private long remainingMillis() throws Exception {
    QueryHeard query = await(heard.future());
    assertEquals(ManualNode.START_MILLIS + query.leftMillis(), query.deadline());
    return query.leftMillis();
  }
}
