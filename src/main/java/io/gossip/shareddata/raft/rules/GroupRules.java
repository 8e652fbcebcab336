package io.gossip.shareddata.raft.rules;

import static io.gossip.shareddata.raft.rules.Action.Simple.ADOPT;
import static io.gossip.shareddata.raft.rules.Action.Simple.CLOSE;
import static io.gossip.shareddata.raft.rules.Action.Simple.CONTINUE_ALONE;
import static io.gossip.shareddata.raft.rules.Action.Simple.DROP_SPARE;
import static io.gossip.shareddata.raft.rules.Action.Simple.ERASE;
import static io.gossip.shareddata.raft.rules.Action.Simple.NONE;
import static io.gossip.shareddata.raft.rules.Action.Simple.PASS_COPY;
import static io.gossip.shareddata.raft.rules.Action.Simple.PROMISE;
import static io.gossip.shareddata.raft.rules.Action.Simple.PROPOSE;
import static io.gossip.shareddata.raft.rules.Action.Simple.REFUSE_TO_START;
import static io.gossip.shareddata.raft.rules.Action.Simple.REQUEST_COMMIT;
import static io.gossip.shareddata.raft.rules.Action.Simple.RESUME;
import static io.gossip.shareddata.raft.rules.Action.Simple.STOP_REPLICA;

import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.message.NodeReport.Verdict;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.rules.Action.Follow;
import io.gossip.shareddata.raft.rules.Action.Reason;
import io.gossip.shareddata.raft.rules.GroupFacts.Running;
import io.gossip.shareddata.raft.rules.GroupFacts.Seat;
import io.gossip.shareddata.raft.rules.GroupFacts.Spare;
import io.gossip.shareddata.raft.rules.GroupFacts.Voters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every decision to create, follow, replace or delete a Raft group or a replica. The table in
 * {@code internals/raft.adoc} lists the rules in the same order.
 */
public final class GroupRules {
  /** The smallest group that tolerates a failure. */
  private static final int REDUNDANT = 3;

  /** More entries and counters win, then the older data. */
  private static final Comparator<DataSet> BY_SIZE =
      Comparator.comparingLong(DataSet::size)
          .thenComparingLong(dataSet -> -dataSet.group().dataId())
          .thenComparing(DataSet::group);

  /** Which of two groups has to give way. Both sides come to the same result. */
  private enum Meeting {
    OWN_YIELDS,
    OTHER_YIELDS,
    UNKNOWN,
    /** Each has writes that the other lacks. */
    DIVERGED
  }

  private GroupRules() {}

  /** The next thing that a node has to do. */
  public static Action decide(GroupFacts known, Event event) {
    DataSet own = known.own();
    if (event instanceof Event.Heard heard) {
      // Without dataId, one wrong seed would be enough to serve another cluster's data.
      return known.self().accepts(heard.group()) ? ADOPT : NONE;
    }
    if (event instanceof Event.Restarted restarted) {
      return restarted(known, restarted);
    }
    if (event instanceof Event.Proposed proposed) {
      return mayPromise(known, proposed) ? PROMISE : NONE;
    }
    if (event instanceof Event.Closing closing) {
      return own == null ? CLOSE : closing(known, own, closing);
    }
    if (event instanceof Event.Invited invited) {
      return own != null && mayStart(known, own.view(), invited.replica())
          ? new Action.StartReplica(invited.replica())
          : NONE;
    }
    boolean wanted = ((Event.Tick) event).groupWanted();
    if (own == null) {
      // A node that expects existing data must not create empty data while the voters are away.
      return wanted && known.self().dataId() == 0 ? PROPOSE : NONE;
    }
    return meet(known, own)
        .or(() -> tendReplica(known, own))
        .orElse(wanted && recoverable(known) ? PROPOSE : NONE);
  }

  // The start of a process

  private static Action restarted(GroupFacts known, Event.Restarted stored) {
    if (!known.self().accepts(stored.group())) {
      // A mistyped dataId must not erase writes. A directory without any is not worth an outage.
      return known.seat().history().written() ? REFUSE_TO_START : ERASE;
    }
    // No other node can confirm that a sole voter's directory is its latest one. In a new group,
    // its writes can be told from those of a later state that the directory has forgotten.
    if (stored.soleVoter() && (known.seat().holdsCopy() || stored.group().startedEmpty())) {
      return CONTINUE_ALONE;
    }
    return stored.seated() ? RESUME : ADOPT;
  }

  // Groups that meet

  private static Optional<Action> meet(GroupFacts known, DataSet own) {
    List<DataSet> diverged = new ArrayList<>();
    // Working groups come first, so that a node does not pass through a dead one on its way.
    List<DataSet> candidates =
        known.others().stream()
            .filter(other -> known.self().accepts(other.group()) && !discarded(known, other))
            .sorted(Comparator.comparing(DataSet::service).thenComparing(DataSet::group).reversed())
            .toList();
    for (DataSet other : candidates) {
      Reason reason = reasonToFollow(known, own, other);
      if (reason != null) {
        return Optional.of(new Follow(other, reason));
      }
      if (!own.binding() && !other.binding() && compare(own, other) == Meeting.DIVERGED) {
        diverged.add(other);
      }
    }
    return diverged.isEmpty() ? Optional.empty() : merge(known, own, diverged);
  }

  private static @Nullable Reason reasonToFollow(GroupFacts known, DataSet own, DataSet other) {
    if (known.verdicts().stream().anyMatch(verdict -> replaces(verdict, own, other))) {
      return Reason.VERDICT;
    }
    // A recovery that has started empty must not replace a copy that its proposer did not know of.
    if (known.self().promised() == other.group().succession()
        && succeeds(other, own)
        && (other.group().related(own.group()) || !known.seat().holdsCopy())) {
      return Reason.RECOVERY;
    }
    // A new node that has first heard a leftover view of a dead group would stay with it for good.
    boolean newcomer =
        !known.self().attached()
            && !known.seat().holdsCopy()
            && own.service() == Service.DOWN
            && other.service() == Service.LEADING
            && other.settled()
            && other.written();
    // Each node checks its own log. A write that a majority has stored keeps that majority here.
    return (newcomer || compare(own, other) == Meeting.OWN_YIELDS)
            && other.contains(known.seat().history())
        ? Reason.NOTHING_LOST
        : null;
  }

  private static boolean discarded(GroupFacts known, DataSet dataSet) {
    return known.verdicts().stream()
        .anyMatch(verdict -> verdict.discard().contains(dataSet.group().origin()));
  }

  /** The merge of in-memory groups must not discard data that has become durable since. */
  private static boolean replaces(Verdict verdict, DataSet own, DataSet other) {
    return verdict.discard().contains(own.group().origin())
        && verdict.keep() == other.group().dataId()
        && (verdict.commanded() || !own.binding());
  }

  /** Whether a group was created in place of another, by a recovery or a restart. */
  private static boolean succeeds(DataSet next, DataSet previous) {
    Group group = next.group();
    return group.related(previous.group())
        ? group.compareTo(previous.group()) > 0
        : group.succession() > previous.group().succession()
            && group.dataId() > previous.group().origin();
  }

  private static Meeting compare(DataSet own, DataSet other) {
    if (!own.settled() || !other.settled()) {
      // A copy that has not been reported yet may hold the writes that seem to be missing.
      return Meeting.UNKNOWN;
    }
    boolean ownYields = dispensable(own, other);
    if (ownYields != dispensable(other, own)) {
      return ownYields ? Meeting.OWN_YIELDS : Meeting.OTHER_YIELDS;
    }
    if (!ownYields) {
      return Meeting.DIVERGED;
    }
    return outranks(other, own) ? Meeting.OWN_YIELDS : Meeting.OTHER_YIELDS;
  }

  /** Whether the running nodes of a group lose no write by following another. */
  private static boolean dispensable(DataSet dataSet, DataSet other) {
    if (dataSet.stopped()) {
      // Stopped durable voters still have their data, and an empty group must not take their place.
      return !dataSet.durable() || succeeds(other, dataSet);
    }
    return other.contains(dataSet) && !(other.stopped() && dispensable(other, dataSet));
  }

  /**
   * Decides between groups with the same writes. A group with a leader beats its successor: a node
   * that has recovered behind a partition must not interrupt the majority and void its locks.
   */
  private static boolean outranks(DataSet dataSet, DataSet other) {
    if (dataSet.group().related(other.group())) {
      return dataSet.group().compareTo(other.group()) < 0
          ? dataSet.service() == Service.LEADING
          : other.service() != Service.LEADING;
    }
    return dataSet.pinned() == other.pinned()
        ? dataSet.group().compareTo(other.group()) > 0
        : dataSet.pinned();
  }

  /**
   * One node chooses among in-memory groups, because their sizes change while they are compared.
   */
  private static Optional<Action> merge(GroupFacts known, DataSet own, List<DataSet> diverged) {
    List<DataSet> all =
        Stream.concat(Stream.of(own), diverged.stream())
            .sorted(Comparator.comparing(DataSet::group).reversed())
            .toList();

    Optional<String> judge =
        all.stream().flatMap(dataSet -> dataSet.holders().stream()).findFirst();
    if (discarded(known, own) || !judge.equals(Optional.of(known.self().id()))) {
      return Optional.empty();
    }
    DataSet kept = all.stream().reduce((a, b) -> prevails(a, b) ? a : b).orElseThrow();
    return Optional.of(new Action.Choose(verdict(kept, all, false)));
  }

  /** A recovery replaces its predecessor only if that one has stopped serving. */
  private static boolean prevails(DataSet dataSet, DataSet other) {
    return (dataSet.group().related(other.group())
            && dataSet.group().succession() != other.group().succession())
        ? outranks(dataSet, other)
        : BY_SIZE.compare(dataSet, other) > 0;
  }

  /** The verdict that keeps one set of data and discards the others. */
  public static Verdict verdict(DataSet kept, List<DataSet> all, boolean commanded) {
    return new Verdict(
        kept.group().dataId(),
        all.stream()
            .filter(dataSet -> !dataSet.equals(kept))
            .map(dataSet -> dataSet.group().origin())
            .toList(),
        commanded);
  }

  /**
   * The groups that this node's group cannot join without an operator.
   *
   * @param overdue whether a meeting has lasted so long that waiting for it is pointless
   */
  public static List<DataSet> conflicts(GroupFacts known, boolean overdue) {
    DataSet own = known.own();
    return own == null
        ? List.of()
        : known.others().stream()
            .filter(
                other ->
                    overdue
                        || ((own.binding() || other.binding())
                            && compare(own, other) == Meeting.DIVERGED))
            .toList();
  }

  // The local replica

  private static Optional<Action> tendReplica(GroupFacts known, DataSet own) {
    Seat seat = known.seat();
    GroupView view = own.view();
    Endpoint latest = new Endpoint(known.self().id(), seat.latest());
    // A replica that has forgotten entries could help to elect a leader that lacks them.
    if (seat.running() == Running.UNUSABLE
        || (seat.running() != Running.NONE && view.removed(latest))) {
      return Optional.of(STOP_REPLICA);
    }
    // A first voter starts without being contacted, because the founder may have failed.
    if (firstVoter(known, view)
        && (seat.headStartOver() || view.group().first().indexOf(latest.node()) == 0)) {
      return Optional.of(new Action.StartReplica(0));
    }
    // A recovery or a merge may still need the copy.
    if (!known.voters().present() || !known.others().isEmpty()) {
      return Optional.empty();
    }
    // A quorum that this node sees may be gone already: a closing voter can pass the last copy on
    // before the news of the other voters' failure arrives. Only a commit proves the quorum.
    if (seat.spare() == Spare.UNCONFIRMED) {
      return view.term() > 0 && seat.running() != Running.CATCHING_UP
          ? Optional.of(REQUEST_COMMIT)
          : Optional.empty();
    }
    boolean removed = seat.running() == Running.NONE && !view.memberNodes().contains(latest.node());
    // With fewer voters, one crash would leave this copy as the only one.
    boolean redundant =
        own.service() != Service.DOWN && view.term() > 0 && view.voters().size() >= REDUNDANT;
    if (seat.spare() == Spare.SUPERSEDED
        && (seat.running() == Running.CAUGHT_UP || (removed && redundant))) {
      return Optional.of(DROP_SPARE);
    }
    return removed && redundant && seat.erasable() ? Optional.of(ERASE) : Optional.empty();
  }

  private static boolean firstVoter(GroupFacts known, GroupView view) {
    return view.voters().contains(new Endpoint(known.self().id(), 0)) && mayStart(known, view, 0);
  }

  /**
   * No number is used twice, and a replica is replaced only after its group has removed it. A sole
   * first voter elects itself, so it must have the group's data.
   */
  private static boolean mayStart(GroupFacts known, GroupView view, long number) {
    Group group = view.group();
    boolean founds = number == 0 && group.first().size() == 1;
    return known.self().canHost()
        && number > known.seat().latest()
        && (known.seat().latest() < 0
            || view.removed(new Endpoint(known.self().id(), known.seat().latest())))
        && (!founds
            || (view.term() == 0
                && view.index() == 0
                && (group.startedEmpty() || known.seat().spare() != Spare.NONE)));
  }

  // Recovery

  /** Whether this node may start the successor of its group. */
  public static boolean recoverable(GroupFacts known) {
    Voters voters = known.voters();
    return !voters.present()
        && (voters.declaredLost() || (automatic(known) && (voters.ended() || voters.overdue())));
  }

  /**
   * Whether nothing suggests that the data lives on elsewhere: on the disks of stopped voters, in
   * another group, or on successors that this node has not seen. A node that slept through a
   * rolling update would otherwise continue from its stale copy.
   */
  private static boolean automatic(GroupFacts known) {
    DataSet own = known.own();
    return own != null
        && !own.durable()
        && known.others().isEmpty()
        && (!known.voters().handedOver() || known.voters().overdue());
  }

  private static boolean mayPromise(GroupFacts known, Event.Proposed event) {
    DataSet own = known.own();
    Group proposed = event.proposal().group();
    GroupView lost = event.proposal().lost();
    if (proposed != null && !known.self().accepts(proposed)) {
      // It would help to replace the data that dataId names with empty data.
      return false;
    }
    if (own == null) {
      // A replacement with an empty directory must be able to join the recovery of its data.
      return known.self().dataId() == 0 || (lost != null && known.self().accepts(lost.group()));
    }
    if (event.proposal().ballot().succession() <= own.group().succession()) {
      // The proposer has missed this group, and would create a second one beside it.
      return false;
    }
    if (lost == null) {
      // A level 0 proposer would start empty.
      return recoverable(known) && !known.seat().holdsCopy();
    }
    if (!lost.group().equals(own.group()) || !(event.commanded() || automatic(known))) {
      // This node's copy belongs to other data, or it knows that the data may live on elsewhere.
      return false;
    }
    if (known.voters().present()) {
      // A proposer that is merely cut off must not depose a working group. But the quorum that this
      // node sees is worthless if a membership change that it has missed prevents every election.
      return (own.service() == Service.DOWN || event.proposal().commanded())
          && lost.index() > own.view().index()
          && !event.lostHasQuorum();
    }
    // A node that joined after the voters had failed relies on the proposer's knowledge of them.
    return event.commanded() || lost.index() >= own.view().index() || recoverable(known);
  }

  // Closing

  private static Action closing(GroupFacts known, DataSet own, Event.Closing event) {
    boolean needed =
        known.seat().running() != Running.NONE
            || firstVoter(known, own.view())
            // Without a quorum, even a spare copy may be the last one.
            || (!known.voters().present() && known.seat().holdsCopy())
            // The quorum that this node sees may be gone, until a commit proves it.
            || (known.seat().spare() == Spare.UNCONFIRMED && known.others().isEmpty());
    if (!needed || event.lastNode()) {
      return CLOSE;
    }
    // Without a leader nothing replicates the copy, and it would end with this process.
    return event.stranded() ? PASS_COPY : NONE;
  }
}
