package io.gossip.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.wire.WireLimits;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.services.singleton.Election;
import io.gossip.services.singleton.Marker;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each kind of key has room whatever the others use, and released peers accept the sum. */
class QuotaTest {
  private static final List<String> OF_LIBRARY =
      List.of(Marker.PREFIX, Election.PREFIX, KeyedAnnouncement.key("k"), StateEntry.RESERVED);

  private final Group group = new Group();
  private final States a = group.start("a");

  /** Writes entries of this size until one is refused, and returns their number. */
  private int fill(String prefix, int bytes) {
    for (int i = 0; ; i++) {
      String key = prefix + (1_000 + i);
      try {
        a.set(group.now, key, Bytes.wrap(new byte[bytes - key.length()]), 0, "");
      } catch (LimitExceeded full) {
        return i;
      }
    }
  }

  private void assertAcceptedByReleasedPeers() {
    OfOwner all = a.since(group.now, StateVersion.ZERO);
    assertThat(all.items().size()).isLessThanOrEqualTo(WireLimits.STATE_ITEMS);
    assertThat(Footprint.of(all).bytes).isLessThanOrEqualTo(131_072);
    assertThat(group.start("b").received(group.now, all)).isTrue();
  }

  @Test
  void theApplicationsBytesLeaveRoomForValuesAndServices() {
    assertThat(fill("user.", 1_024)).isEqualTo(64);
    assertThat(fill("register:", 1_024)).isEqualTo(48);
    OF_LIBRARY.forEach(prefix -> group.set("a", prefix + "x", "v".repeat(1_000)));
    assertThat(fill(Marker.PREFIX, 1_024)).isEqualTo(12);
    assertAcceptedByReleasedPeers();
  }

  @Test
  void theApplicationsKeysLeaveRoomForServices() {
    assertThat(fill("user.", 20)).isEqualTo(1_000);
    assertThat(fill(StateEntry.CLUSTER, 20)).isEqualTo(1_024);
    assertThat(fill("set:", 20)).isZero();
    assertThat(fill(Marker.PREFIX, 20)).isEqualTo(24);
    assertAcceptedByReleasedPeers();
  }

  @Test
  void oneSetCanBeAsLargeAsOneKey() {
    assertThat(fill("set:", 65_536)).isOne();
    assertThat(fill("user.", 1_024)).isEqualTo(48);
  }

  @Test
  void storedKeysAboveALimitOpenWholeAndCanShrink() {
    States restored = new States("c", Group.CONFIG, name -> true, Signing.NONE, entry -> {});
    Bytes value = Bytes.wrap(new byte[40_000]);
    StateVersion old = new StateVersion(1, 1);
    restored.start(
        group.now,
        IntStream.range(0, 3)
            .mapToObj(
                i -> new StateEntry("c", "k" + i, value, old, 0, OptionalLong.empty(), "", false))
            .toList());
    assertThat(restored.list(group.now)).hasSize(3);
    restored.set(group.now, "k0", Bytes.ofText("1"), 0, "");
    restored.set(group.now, Marker.PREFIX + "x", Bytes.ofText("1"), 0, "");
    assertThrows(LimitExceeded.class, () -> restored.set(group.now, "k3", value, 0, ""));
  }

  /** Allocation stands for the work of sorting, and does not depend on the machine's load. */
  @Test
  void aDeletionDoesNotSortTheTombstones() {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] allocated = new long[2];
    for (int i = 0; i < 1_100; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      group.set("a", "user." + i * 7_919 % 10_007, "1");
      a.delete(group.now, "user." + i * 7_919 % 10_007);
      if (i >= 900) {
        allocated[i / 1_000] += threads.getCurrentThreadAllocatedBytes() - before;
      }
    }
    assertThat(a.since(group.now, StateVersion.ZERO).items()).hasSize(1_000);
    assertThat(allocated[1]).isLessThan(allocated[0] * 2);
  }
}
