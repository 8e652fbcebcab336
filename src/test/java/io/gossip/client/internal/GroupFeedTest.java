package io.gossip.client.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.StateJson;
import io.gossip.bus.StateList;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.FakePeer;
import io.gossip.client.GossipClient;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class GroupFeedTest {
  private final Vertx vertx = Vertx.vertx();

  /** Values by key. */
  private static final class Keys implements GroupFollower {
    private final Map<String, String> values = new ConcurrentHashMap<>();

    @Override
    public void members(Collection<Member> all) {}

    @Override
    public void member(Member member) {}

    @Override
    public void forget(String name) {}

    @Override
    public void state(List<StateEntry> entries) {
      values.clear();
      entries.forEach(this::state);
    }

    @Override
    public void state(StateEntry entry) {
      values.put(entry.key(), entry.value().text());
    }
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  /** A peer encodes long lists on a worker, and publishes changes meanwhile. */
  @Test
  void aChangeThatOvertakesTheListIsKept() throws Exception {
    LocalBus bus = new LocalBus(vertx);
    new FakePeer(vertx, Addresses.DEFAULT, "r");
    bus.serve(
        Addresses.DEFAULT.stateList(),
        any -> {
          bus.publish(Addresses.DEFAULT.state(), StateJson.encode(entry("8081", 2)));
          return Future.succeededFuture(
              new StateList(Map.of(), List.of(entry("8080", 1), entry("other", "1", 1))).toJson());
        });
    Keys keys = new Keys();
    new GroupFeed(vertx.getOrCreateContext(), GossipClient.create(vertx), keys)
        .filled()
        .await(10, TimeUnit.SECONDS);
    assertEquals(Map.of("service.api", "8081", "other", "1"), keys.values);
  }

  private static StateEntry entry(String value, long version) {
    return entry("service.api", value, version);
  }

  private static StateEntry entry(String key, String value, long version) {
    return new StateEntry(
        "b",
        key,
        Bytes.ofText(value),
        new StateVersion(1, version),
        0,
        OptionalLong.empty(),
        "",
        false);
  }
}
