package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The cluster manager's frequent writes never use the application's quota. */
class ClusterBudgetTest {
  private static final Bytes LARGE = Bytes.wrap(new byte[60_000]);

  private final Group group = new Group();
  private final States a = group.start("a");
  private final States b = group.start("b");

  private OfOwner setAll(Map<String, Bytes> values) {
    return a.setAll(group.now, values, 0, "");
  }

  private static Map<String, Bytes> shards(int count, Bytes value) {
    Map<String, Bytes> shards = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      shards.put("vertx.on." + i, value);
    }
    return shards;
  }

  @Test
  void aFullClusterQuotaLeavesTheApplicationItsRoom() {
    assertTrue(b.received(group.now, setAll(shards(21, LARGE))));
    assertTrue(b.received(group.now, setAll(Map.of("app", LARGE))));
    assertEquals(22, b.list(group.now).size());
    LimitExceeded cluster =
        assertThrows(LimitExceeded.class, () -> setAll(Map.of("vertx.more", LARGE)));
    assertEquals(
        "the state of this peer's cluster manager must not exceed 1310720 bytes, was 1320231",
        cluster.getMessage());
    LimitExceeded application =
        assertThrows(LimitExceeded.class, () -> setAll(Map.of("more", LARGE)));
    assertEquals(65_536, application.limit());
    assertThrows(LimitExceeded.class, () -> setAll(shards(1_025, Bytes.ofText("1"))));
    assertEquals(22, a.list(group.now).size());
    assertTrue(b.received(group.now, setAll(shards(21, LARGE))), "all of it anew, too");
  }

  @Test
  void severalKeysHaveOneVersionAndAreOneChange() {
    group.set("a", "k", "old");
    OfOwner change = setAll(Map.of("k", Bytes.ofText("1"), "l", Bytes.ofText("2")));
    assertEquals(2, change.items().size());
    assertTrue(b.received(group.now, change));
    assertEquals(a.known("a"), b.known("a"), "nothing of the first write is missing");
    assertEquals(b.get(group.now, "a", "k").version(), b.get(group.now, "a", "l").version());
    Map<String, Bytes> half = Map.of("m", Bytes.ofText("3"), "n", Bytes.EMPTY);
    assertThrows(IllegalArgumentException.class, () -> setAll(half));
    assertNull(a.get(group.now, "a", "m"), "all or nothing");
  }

  @Test
  void deletesNeverMakeAnOwnersStateTooLongForOneMessage() {
    for (int i = 0; i < 1_000; i++) {
      group.set("a", "old-" + i, "1");
    }
    for (int i = 0; i < 1_000; i++) {
      a.delete(group.now, "old-" + i);
    }
    for (int i = 0; i < 1_000; i++) {
      group.set("a", "new-" + i, "1");
    }
    setAll(shards(1_024, Bytes.ofText("1")));
    OfOwner all = a.answer(group.now, b.digest(group.now)).owners().get(0);
    assertTrue(all.items().size() <= 2_048, "others take 2,048 keys, had " + all.items().size());
  }

  /** 10,000 consumers register one by one while the application uses all its keys. */
  @Test
  @EnabledIfSystemProperty(
      named = "long",
      matches = "true",
      disabledReason = "needs ./mvnw verify -Dlong")
  void aRegistrationCostsMicroseconds() {
    for (int i = 0; i < 1_000; i++) {
      group.set("a", "app-" + i, "1");
    }
    Bytes shard = Bytes.wrap(new byte[750]);
    setAll(shards(1_000, shard));
    ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
    long start = cpu.getCurrentThreadCpuTime();
    for (int i = 0; i < 10_000; i++) {
      b.received(group.now, setAll(Map.of("vertx.on." + i % 1_000, shard)));
    }
    long micros = (cpu.getCurrentThreadCpuTime() - start) / 10_000 / 1_000;
    assertTrue(micros < 100, "took " + micros + " microseconds each, written and taken in");
  }
}
