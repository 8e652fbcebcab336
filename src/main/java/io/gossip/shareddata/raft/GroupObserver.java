package io.gossip.shareddata.raft;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.leader.Reports;
import io.gossip.shareddata.raft.leader.Witnesses;
import io.gossip.shareddata.raft.message.NodeReport;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.rules.DataSet;
import io.gossip.shareddata.raft.rules.GroupFacts;
import io.gossip.shareddata.raft.rules.GroupRules;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Assembles the {@link GroupFacts} on which {@link GroupRules} decides. */
final class GroupObserver {
  /** Lets the founder's replica request votes first. */
  private static final long HEAD_START_MILLIS = 300;

  /** How long the nodes of a group without a leader get to report their copies. */
  private static final long SETTLE_MILLIS = 500;

  /** Groups that see each other for longer than this without merging are reported as a conflict. */
  private static final long OVERDUE_MILLIS = 10_000;

  /** How long a group counts although no node reports that it follows it. */
  private static final long UNREPORTED_MILLIS = 3_000;

  private static final int MAX_GROUPS = 16;

  private record UnreportedView(GroupView view, long heardAt) {}

  private final Host host;
  private final Settings settings;
  private final Persistence persistence;
  private final ViewTracker views;
  private final LocalReplica local;
  private final Quorum quorum;
  private final Reports reports;
  private final Witnesses witnesses;
  private final Map<Group, UnreportedView> unreportedViews = Newest.added(MAX_GROUPS);

  /** When each group of the current meeting was first seen in it. */
  private final Map<Group, Long> metAt = new HashMap<>();

  /** The highest fencing token of each other group of the current meeting. */
  private final Map<Group, Long> tokens = new HashMap<>();

  private long tokenFloor;
  private long declaredUntil = Long.MIN_VALUE;

  GroupObserver(
      Host host,
      Settings settings,
      Persistence persistence,
      ViewTracker views,
      LocalReplica local,
      Quorum quorum,
      Reports reports,
      Witnesses witnesses) {
    this.host = host;
    this.settings = settings;
    this.persistence = persistence;
    this.views = views;
    this.local = local;
    this.quorum = quorum;
    this.reports = reports;
    this.witnesses = witnesses;
  }

  /** Notes another group that came without a report, as one that this node has just created. */
  void heardWithoutReport(GroupView view) {
    unreportedViews.merge(
        view.group(),
        new UnreportedView(view, host.now()),
        (old, next) ->
            view.newerThan(old.view) ? next : new UnreportedView(old.view, next.heardAt));
  }

  /** Treats a missing quorum as lost until the given time, at an operator's request. */
  void declareLostUntil(long time) {
    declaredUntil = time;
  }

  /** Returns whether a present node follows another group, and notes since when. */
  boolean trackMeeting() {
    Map<Group, List<Reports.Entry>> others = otherGroups();
    trackTokens(others);
    Set<Group> groups = new HashSet<>(others.keySet());
    GroupView own = views.known();
    if (own != null && !groups.isEmpty()) {
      groups.add(own.group());
    }
    metAt.keySet().retainAll(groups);
    groups.forEach(group -> metAt.putIfAbsent(group, host.now()));
    return !groups.isEmpty();
  }

  private void trackTokens(Map<Group, List<Reports.Entry>> others) {
    tokens.forEach(
        (group, token) -> {
          if (!others.containsKey(group) && !views.follows(group)) {
            tokenFloor = Math.max(tokenFloor, token);
          }
        });
    tokens.keySet().retainAll(others.keySet());
    others.forEach(
        (group, entries) ->
            tokens.merge(
                group,
                entries.stream()
                    .map(each -> each.report().data())
                    .filter(Objects::nonNull)
                    .mapToLong(DataSummary::highestToken)
                    .reduce(group.fenceBase(), Math::max),
                Math::max));
  }

  /**
   * The highest fencing token of the groups that this node has met and no longer sees. If an
   * operator ends a conflict by stopping the nodes of a group, none of them reports its tokens, and
   * a store that has seen them would refuse the remaining group for ever. Groups that are still in
   * sight do not count, because two of them would keep overtaking each other.
   */
  long tokenFloor() {
    return tokenFloor;
  }

  /** Restarts the timing of the meeting, because this node now follows another group. */
  void joined(Group group) {
    unreportedViews.remove(group);
    metAt.clear();
  }

  private boolean metFor(Group group, long millis) {
    return host.now() - metAt.getOrDefault(group, host.now()) >= millis;
  }

  /** The reports of each other group; none for a group that no node has reported yet. */
  private Map<Group, List<Reports.Entry>> otherGroups() {
    GroupView own = views.known();
    Map<Group, List<Reports.Entry>> groups = new TreeMap<>();
    reports.present().stream()
        .filter(each -> !views.follows(each.view().group()))
        .forEach(
            each ->
                groups.computeIfAbsent(each.view().group(), first -> new ArrayList<>()).add(each));
    if (own == null) {
      return groups;
    }
    unreportedViews.values().stream()
        .filter(each -> host.now() - each.heardAt < UNREPORTED_MILLIS)
        .forEach(each -> groups.putIfAbsent(each.view.group(), List.of()));
    groups.remove(own.group());
    return groups;
  }

  GroupFacts facts() {
    GroupView view = local.effectiveView();
    List<Reports.Entry> all = reports.present();
    List<DataSet> others = new ArrayList<>();
    otherGroups()
        .forEach(
            (group, entries) ->
                others.add(entries.isEmpty() ? unreported(group) : dataSet(entries, null)));
    boolean compares = view == null || !others.isEmpty();
    return new GroupFacts(
        new GroupFacts.Self(
            host.self(), settings.dataId(), local.canHost(), views.attached(), views.promised()),
        new GroupFacts.Seat(
            local.running(),
            view == null ? -1 : persistence.latestReplica(view.group()),
            compares ? local.summary().history() : WriteHistory.EMPTY,
            local.holdsCopy(),
            local.spareState(),
            view != null && local.erasable(view),
            views.followedForMillis() >= HEAD_START_MILLIS),
        view == null ? GroupFacts.Voters.PRESENT : voters(view),
        view == null
            ? null
            : dataSet(
                all.stream().filter(each -> views.follows(each.view().group())).toList(), view),
        others,
        all.stream().map(each -> each.report().verdict()).filter(Objects::nonNull).toList());
  }

  private GroupFacts.Voters voters(GroupView view) {
    if (quorum.present(view)) {
      return GroupFacts.Voters.PRESENT;
    }
    boolean unwitnessed = witnesses.none(view);
    return new GroupFacts.Voters(
        false,
        unwitnessed || quorum.ended(view),
        (!unwitnessed && quorum.handedOver(view)) || host.awaitsDescription(),
        quorum.overdue(),
        host.now() < declaredUntil);
  }

  private DataSet unreported(Group group) {
    GroupView view = Objects.requireNonNull(unreportedViews.get(group)).view;
    return new DataSet(
        view,
        view.memberNodes().stream().anyMatch(host::durable),
        false,
        quorum.present(view) ? Service.FOLLOWING : Service.DOWN,
        List.of(),
        null,
        true,
        true);
  }

  /** Combines the reports about one group. The view is given for this node's own group. */
  private DataSet dataSet(List<Reports.Entry> entries, @Nullable GroupView own) {
    List<NodeReport> all = entries.stream().map(Reports.Entry::report).toList();
    GroupView newest =
        entries.stream()
            .map(Reports.Entry::view)
            .reduce((a, b) -> b.newerThan(a) ? b : a)
            .orElse(own);
    GroupView view = Objects.requireNonNull(own == null ? newest : own);
    Service service =
        all.stream()
            .map(NodeReport::service)
            .max(Comparator.naturalOrder())
            .orElse(Service.FOLLOWING);
    List<NodeReport> holders = all.stream().filter(NodeReport::holdsCopy).toList();
    List<NodeReport> leaders =
        all.stream().filter(each -> each.service() == Service.LEADING).toList();
    // A leader knows all acknowledged writes. Without one, any copy may be the most advanced.
    List<NodeReport> sources = leaders.isEmpty() ? holders : leaders;
    boolean complete = sources.stream().allMatch(each -> each.data() != null);
    DataSummary data =
        !complete
            ? null
            : sources.stream()
                .map(NodeReport::data)
                .filter(Objects::nonNull)
                .reduce(DataSummary::max)
                .orElse(null);
    return new DataSet(
        view,
        all.stream().anyMatch(NodeReport::durable) || (own != null && views.durable()),
        all.stream().anyMatch(NodeReport::pinned),
        service,
        Stream.concat(leaders.stream(), holders.stream()).map(NodeReport::node).distinct().toList(),
        data,
        complete
            && (service == Service.LEADING
                || (service == Service.DOWN && metFor(view.group(), SETTLE_MILLIS))),
        false);
  }

  /** The sets of data between which an operator must choose, this node's own first; or none. */
  List<DataSet> conflict() {
    if (metAt.isEmpty()) {
      return List.of();
    }
    GroupFacts known = facts();
    DataSet own = known.own();
    if (own == null) {
      // Only the option dataId keeps a node from following the first group that it hears of.
      return known.others();
    }
    boolean overdue =
        known.others().stream().anyMatch(other -> metFor(other.group(), OVERDUE_MILLIS));
    return GroupRules.conflicts(known, overdue).isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(own), GroupRules.conflicts(known, true).stream()).toList();
  }

  /** Whether another group exists that this node may yet have to follow. */
  boolean undecided() {
    return !GroupRules.conflicts(facts(), true).isEmpty();
  }

  /**
   * The ID by which an operator names a set of data: its data ID, plus its origin if that ID is
   * ambiguous.
   */
  static String id(DataSet dataSet, List<DataSet> all) {
    Group group = dataSet.group();
    return all.stream().filter(each -> each.group().related(group)).count() > 1
        ? group.dataId() + "-" + group.origin()
        : Long.toString(group.dataId());
  }
}
