package io.gossip.shareddata.raft.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.data.WriteHistory.Mark;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of the rules for groups that meet, over all combinations of two groups. */
class GroupRulesTest {
  private static final Group FIRST = new Group(1, 3, 100, "a", List.of("a"));
  private static final Group RESTARTED = FIRST.continuedBy("b", 200);
  private static final Group RECOVERED = new Group(2, 1, 300, "c", List.of("c"), 100);
  private static final Group FOREIGN = new Group(1, 1, 400, "d", List.of("d"));

  private static List<DataSet> dataSets(Group group) {
    List<WriteHistory> histories = new ArrayList<>(List.of(WriteHistory.EMPTY));
    for (long index : new long[] {5, 9}) {
      WriteHistory inherited = WriteHistory.EMPTY.writing(new Mark(group.dataId(), index, index));
      histories.add(inherited);
      histories.add(inherited.writing(new Mark(group.origin(), 20, 20)));
    }
    List<DataSet> dataSets = new ArrayList<>();
    for (WriteHistory history : histories) {
      for (Service service : List.of(Service.DOWN, Service.LEADING)) {
        for (boolean durable : new boolean[] {false, true}) {
          dataSets.add(
              new DataSet(
                  GroupView.of(group),
                  durable,
                  false,
                  service,
                  group.first(),
                  new DataSummary(history, 1, 1, 1, 1),
                  true,
                  false));
        }
      }
    }
    return dataSets;
  }

  private static void forAllPairs(BiConsumer<DataSet, DataSet> check) {
    List<DataSet> all =
        Stream.of(FIRST, RESTARTED, RECOVERED, FOREIGN)
            .flatMap(group -> dataSets(group).stream())
            .toList();
    all.forEach(
        own ->
            all.stream()
                .filter(other -> !other.group().equals(own.group()))
                .forEach(other -> check.accept(own, other)));
  }

  private static GroupFacts meeting(DataSet own, DataSet other) {
    return new GroupFacts(
        new GroupFacts.Self(own.holders().get(0), 0, true, true, 0),
        new GroupFacts.Seat(
            GroupFacts.Running.CAUGHT_UP,
            0,
            own.data().history(),
            true,
            GroupFacts.Spare.NONE,
            false,
            true),
        GroupFacts.Voters.PRESENT,
        own,
        List.of(other),
        List.of());
  }

  private static Action decide(DataSet own, DataSet other) {
    return GroupRules.decide(meeting(own, other), new Event.Tick(true));
  }

  @Test
  void noNodeLeavesItsWritesBehindWithoutAVerdict() {
    forAllPairs(
        (own, other) ->
            assertTrue(
                !(decide(own, other) instanceof Action.Follow) || other.contains(own),
                own + " follows " + other));
  }

  @Test
  void everyMeetingHasExactlyOneOutcome() {
    forAllPairs(
        (own, other) -> {
          long acting =
              Stream.of(decide(own, other), decide(other, own))
                  .filter(action -> action != Action.Simple.NONE)
                  .count();
          boolean conflict = !GroupRules.conflicts(meeting(own, other), false).isEmpty();
          assertEquals(conflict ? 0 : 1, acting, own + " meets " + other);
        });
  }

  @Test
  void onlyAnOperatorDiscardsDurableDataOrItsRival() {
    forAllPairs(
        (own, other) ->
            assertFalse(
                decide(own, other) instanceof Action.Choose && (own.durable() || other.durable())));
  }

  @Test
  void noMergeDiscardsAServingGroupForItsRecovery() {
    for (DataSet serving : dataSets(FIRST)) {
      for (DataSet recovered : dataSets(RECOVERED)) {
        if (decide(recovered, serving) instanceof Action.Choose choose) {
          assertEquals(
              List.of((serving.service() == Service.LEADING ? RECOVERED : FIRST).origin()),
              choose.verdict().discard());
        }
      }
    }
  }
}
