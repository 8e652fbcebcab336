package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.Problem;
import io.gossip.node.GossipOptions;
import io.gossip.node.stats.MonotonicClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostTimesTest {
  @ParameterizedTest
  @ValueSource(longs = {0, 30_000})
  void everyTimeFollowsAClockThatIsSetBack(long step) {
    AtomicLong wall = new AtomicLong(100_000);
    MonotonicClock clock = new MonotonicClock(wall::get, () -> 0);
    wall.addAndGet(-step);
    clock.follow();
    HostTimes times = new HostTimes(clock);

    assertEquals(event(90_000 - step), times.of(event(90_000)));
    assertEquals(entry(90_000 - step), times.of(entry(90_000)));
    assertEquals(partition(90_000 - step), times.of(partition(90_000)));
    assertEquals(problem(90_000 - step), times.of(problem(90_000)));
  }

  private static MemberEvent event(long at) {
    MemberDetails details =
        new MemberDetails(
            OptionalLong.of(at + 1),
            OptionalDouble.of(2),
            OptionalDouble.of(0.5),
            Optional.of("1"));
    Member member =
        new Member(
            "b",
            MemberAddress.parse("127.0.0.1:7946"),
            MemberState.DEAD,
            3,
            Map.of(),
            at - 1,
            false,
            OptionValues.dialect(new GossipOptions()),
            details);
    Evidence evidence =
        new Evidence(
            "a",
            Optional.empty(),
            Optional.of(new Evidence.Accusation("c", List.of("d"), at - 2, 4_000)),
            List.of(
                new Evidence.Attempt(at - 3, Evidence.Way.PING, "", Evidence.Outcome.SILENT, 500)),
            OptionalDouble.of(2),
            1);
    return new MemberEvent(
        "run", 7, at, MemberEventType.REAP, member, new MemberCounts(3, 0, 0, 0, 1), "", evidence);
  }

  private static StateEntry entry(long at) {
    return new StateEntry(
        "b",
        "key",
        Bytes.ofText("1"),
        new StateVersion(1, 2),
        at,
        OptionalLong.of(at + 5),
        "",
        false);
  }

  private static PartitionNews partition(long at) {
    return new PartitionNews(at, true, at - 5, List.of("a"), List.of("b"));
  }

  private static Problem problem(long at) {
    return new Problem("code", "", true, "title", "text", "advice", List.of("b"), at);
  }
}
