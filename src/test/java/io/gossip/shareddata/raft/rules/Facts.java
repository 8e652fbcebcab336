package io.gossip.shareddata.raft.rules;

import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.data.WriteHistory.Mark;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.message.NodeReport.Verdict;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.rules.GroupFacts.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Changeable {@link GroupFacts}. By default, node a is a voter of a working in-memory group. */
final class Facts {
  static final Group OWN = new Group(1, 3, 100, "a", List.of("a", "b", "c"));

  /** A changeable {@link DataSet}. By default, it has a leader and a write of its own. */
  static final class Side {
    GroupView view;
    boolean durable;
    boolean pinned;
    Service service = Service.LEADING;
    List<String> holders;
    WriteHistory history;
    long size = 1;
    boolean settled = true;
    boolean unreported;

    Side(Group group) {
      view = new GroupView(group, 1, 10, group.founder(), group.voters(), List.of());
      holders = group.first();
      history = WriteHistory.EMPTY.writing(new Mark(group.origin(), 5, 5));
    }

    void voters(String... nodes) {
      List<Endpoint> voters = Stream.of(nodes).map(node -> new Endpoint(node, 0)).toList();
      view = new GroupView(view.group(), view.term(), view.index(), "b", voters, List.of());
    }

    void at(long term, long index) {
      view = new GroupView(view.group(), term, index, view.leader(), view.voters(), List.of());
    }

    void stop() {
      service = Service.DOWN;
      holders = List.of();
    }

    DataSet dataSet() {
      DataSummary data = new DataSummary(history, size, 1, 1, 1);
      return new DataSet(view, durable, pinned, service, holders, data, settled, unreported);
    }
  }

  Side own = new Side(OWN);
  final List<Side> others = new ArrayList<>();
  final List<Verdict> verdicts = new ArrayList<>();

  String id = "a";
  long dataId;
  boolean canHost = true;
  boolean attached = true;
  long promised;

  Running running = Running.CAUGHT_UP;
  long latest;
  WriteHistory log = own.history;
  boolean holdsCopy = true;
  GroupFacts.Spare spare = GroupFacts.Spare.NONE;
  boolean erasable;
  boolean headStartOver;

  boolean quorum = true;
  boolean votersEnded;
  boolean handedOver;
  boolean overdue;
  boolean declaredLost;

  Event event = new Event.Tick(true);

  Side meet(Group group) {
    others.add(new Side(group));
    return other();
  }

  /** The group that was met last. */
  Side other() {
    return others.get(others.size() - 1);
  }

  GroupFacts build() {
    return new GroupFacts(
        new GroupFacts.Self(id, dataId, canHost, attached, promised),
        new GroupFacts.Seat(running, latest, log, holdsCopy, spare, erasable, headStartOver),
        new GroupFacts.Voters(quorum, votersEnded, handedOver, overdue, declaredLost),
        own == null ? null : own.dataSet(),
        others.stream().map(Side::dataSet).toList(),
        verdicts);
  }
}
