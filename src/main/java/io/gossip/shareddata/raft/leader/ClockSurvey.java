package io.gossip.shareddata.raft.leader;

import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the time of the log with the wall clocks of several nodes. The log records the
 * difference. After a restart of all replicas, it continues from that difference and a time that a
 * majority has reached, so that the downtime counts and one wrong clock expires nothing.
 */
final class ClockSurvey {
  private static final int MAX_NODES = 5;
  private static final long ANSWER_MILLIS = 1_000;
  private static final long REPEAT_MILLIS = 60_000;
  private static final long TOLERANCE_MILLIS = 2_000;

  private record Circumstances(GroupView view, List<String> nodes) {}

  private final Host host;
  private final Outbox outbox;

  /** Each wall clock, minus this node's monotonic clock. */
  private final Map<String, Long> offsets = new HashMap<>();

  private List<String> asked = List.of();
  private @Nullable Circumstances surveyed;
  private long startedAt;

  /** Whether an answer was so late that it understates its clock. */
  private boolean delayed;

  ClockSurvey(Host host, Outbox outbox) {
    this.host = host;
    this.outbox = outbox;
  }

  void run(Replica leader) {
    GroupView view = leader.view();
    List<String> nodes =
        Stream.of(List.of(host.self()), view.memberNodes(), host.nodes())
            .flatMap(List::stream)
            .distinct()
            .filter(host.nodes()::contains)
            .limit(MAX_NODES)
            .toList();
    Circumstances current = new Circumstances(view, nodes);
    if (!current.equals(surveyed) || host.now() - startedAt >= REPEAT_MILLIS) {
      delayed = false;
      surveyed = current;
      startedAt = host.now();
      offsets.clear();
      offsets.put(host.self(), host.time() - host.now());
      asked = nodes;
    }
    if (!asked.isEmpty()) {
      evaluate(leader);
      asked.stream()
          .filter(node -> !offsets.containsKey(node))
          .forEach(node -> outbox.send(node, new ControlMessage.TimeWanted(startedAt)));
    }
  }

  void answered(Replica leader, String from, ControlMessage.Time answer) {
    if (answer.survey() == startedAt && asked.contains(from) && leader.appliedEarlierTerms()) {
      offsets.putIfAbsent(from, answer.time() - host.now());
      delayed |= host.now() - startedAt > TOLERANCE_MILLIS;
      evaluate(leader);
    }
  }

  private void evaluate(Replica leader) {
    boolean late = host.now() - startedAt >= ANSWER_MILLIS;
    int majority = asked.size() / 2 + 1;
    if (late) {
      // The voters that have elected this leader are enough.
      majority =
          Math.min(majority, Math.max(offsets.size(), leader.view().voters().size() / 2 + 1));
    }
    if (offsets.size() < majority) {
      return;
    }
    List<Long> sorted = offsets.values().stream().sorted().toList();
    long skew = leader.state().clockSkew();
    if (!leader.knowsTime()) {
      leader.setTime(host.now() + sorted.get(sorted.size() - majority) + skew);
    }
    if (late || offsets.size() == asked.size()) {
      asked = List.of();
      // If the clocks disagree, both choices err towards a late expiry.
      long measured = leader.time() - host.now() - sorted.get(majority - 1);
      if (!delayed && Math.abs(measured - skew) > TOLERANCE_MILLIS) {
        Later.ignore(leader.write(Operation.recordClockSkew(measured)));
      }
    }
  }
}
