package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.core.wire.DropReason;
import io.gossip.member.MemberAddress;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Traffic of other clusters is counted, and logged at a limited rate because senders may be forged.
 */
class ForeignSourcesTest {
  private static final MemberAddress HOST = address(1, 7946);

  private long millis = 5_000_000;
  private final Counters counters = new Counters();
  private final List<ForeignTraffic> told = new ArrayList<>();
  private final MonotonicClock clock = new MonotonicClock(() -> millis, () -> millis * 1_000_000);
  private final ForeignSources sources = new ForeignSources(clock, counters, "ours", told::add);

  private static MemberAddress address(int number, int port) {
    return MemberAddress.parse("10.0." + number / 250 + "." + (1 + number % 250) + ":" + port);
  }

  @Test
  void aSourceIsReportedAtOnceAndThenEveryTenSecondsWithItsCount() {
    sources.note("label", HOST, "why");
    sources.note("label", address(1, 1), "why"); // the same host, whatever its port
    millis += 9_999;
    sources.note("label", HOST, "why");
    assertEquals(1, told.size());
    millis += 1;
    sources.note("label", HOST, "why");
    assertEquals(2, told.size());
    assertEquals(4, told.get(1).count());
    sources.note("key", HOST, "why");
    assertEquals(3, told.size(), "another kind is other news");
    assertEquals(4, counters.get("foreign.label"));
  }

  @Test
  void atMostTwentySourcesAreReportedPerSecond() {
    for (int i = 0; i < 100; i++) {
      sources.note("label", address(i, 1), "why");
    }
    assertEquals(20, told.size());
    millis += 1_000;
    sources.note("label", address(50, 1), "why");
    assertEquals(21, told.size());
    assertEquals(2, told.get(20).count(), "there was no room for its first packet");
  }

  @Test
  void theLeastRecentlySeenSourceIsEvicted() {
    for (int i = 0; i < 256; i++) {
      sources.note("label", address(i, 1), "why");
    }
    sources.note("label", address(0, 1), "why");
    sources.note("label", address(256, 1), "why");
    assertEquals(256, sources.toJson().size());
    Set<String> hosts = new TreeSet<>();
    sources.toJson().forEach(each -> hosts.add(((JsonObject) each).getString("source")));
    assertTrue(hosts.contains(address(0, 1).host()));
    assertTrue(!hosts.contains(address(1, 1).host()), "of that one nothing was heard again");
  }

  @Test
  void onlyTrafficOfOtherClustersIsCounted() {
    for (DropReason reason : DropReason.values()) {
      sources.dropped(reason, HOST);
    }
    assertEquals(
        new JsonObject()
            .put("foreign.key", 2L)
            .put("foreign.label", 1L)
            .put("foreign.plaintext", 1L),
        counters.toJson());
  }

  @Test
  void theLimitHoldsUntilTheSecondEnds() {
    for (int i = 0; i < 100; i++) {
      sources.note("label", address(i, 1), "why");
      millis += 10;
    }
    assertEquals(20, told.size());
  }
}
