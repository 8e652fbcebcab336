package io.gossip.node;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.bus.Schemas;
import io.gossip.core.peer.ViewKey;
import io.gossip.member.HostAndPort;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.GossipNode;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What each node publishes about itself: its settings, and the members that it does not list as
 * alive.
 */
@Timeout(60)
class OwnKeysTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  /** Runs the one-second timers every 10 ms. */
  @SuppressWarnings("unchecked")
  private Vertx hasty() {
    return (Vertx)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {VertxInternal.class},
            (self, method, arguments) -> {
              if (method.getName().equals("setPeriodic") && arguments.length == 2) {
                long millis = (Long) arguments[0] / 100;
                return vertx.setPeriodic(millis, (Handler<Long>) arguments[1]);
              }
              try {
                return method.invoke(vertx, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private GossipNode started(GossipOptions options) throws Exception {
    GossipNode node = LoopbackPeers.node(hasty(), options, event -> {});
    await(node.start());
    return node;
  }

  private static GossipOptions telling(String name) {
    return LoopbackPeers.quick(name).setStateViewIntervalMillis(100L);
  }

  @Test
  void allMembersLearnOfDifferingSettingsAndCompleteViews() throws Exception {
    GossipNode a = started(telling("a"));
    GossipNode b = started(telling("b").setTags(Map.of("zone", "b"))); // tags are not settings
    GossipNode c = started(telling("c").setIndirectChecks(2));
    HostAndPort first = new HostAndPort("127.0.0.1", a.actualPort());
    assertEquals("", await(b.join(first)));
    assertEquals("", await(c.join(first)));
    JsonObject drift =
        Waiting.until(vertx, 20, a::drift, told -> told.getInteger("unknown").equals(0));
    Schemas.assertValid("drift", drift);
    assertEquals(1, drift.getInteger("same"), drift.encode());
    JsonObject differing = drift.getJsonArray("differing").getJsonObject(0);
    assertEquals("c", differing.getString("member"));
    JsonObject setting = new JsonObject().put("name", "indirectChecks").put("there", "2");
    assertEquals(new JsonArray().add(setting), differing.getJsonArray("settings"));
    assertFalse(differing.getBoolean("more"));
    for (String name : List.of("a", "b", "c")) {
      StateEntry said =
          Waiting.until(vertx, 20, () -> a.state().get(name, ViewKey.NAME), Optional::isPresent)
              .orElseThrow();
      assertEquals(new JsonArray(), new JsonObject(said.value().text()).getJsonArray("not"), name);
    }
    await(c.close());
    await(b.close());
    await(a.close());
  }
}
