package io.gossip.shareddata.raft.leader;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.message.NodeReport;
import io.gossip.shareddata.raft.message.NodeReport.Knowledge;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The latest {@link NodeReport} of each node, including this one. */
public final class Reports {
  /** A report and the view that it refers to. */
  public record Entry(GroupView view, NodeReport report) {}

  private final Host host;
  private final Map<String, Entry> byRun = Newest.added(Presence.MAX_ABSENT);

  public Reports(Host host) {
    this.host = host;
  }

  public void add(GroupView view, NodeReport report) {
    byRun.merge(
        report.run(),
        new Entry(view, report),
        (old, next) -> next.report.version() >= old.report.version() ? next : old);
  }

  private @Nullable Entry of(String node) {
    return byRun.get(host.run(node));
  }

  /** The reports of the present nodes. */
  public List<Entry> present() {
    return host.nodes().stream().map(this::of).filter(Objects::nonNull).toList();
  }

  /** The origins of the groups that present nodes follow, or in which they have last written. */
  public NavigableSet<Long> origins() {
    NavigableSet<Long> origins = new TreeSet<>();
    for (Entry each : present()) {
      origins.add(each.view.group().origin());
      DataSummary data = each.report.data();
      WriteHistory.Mark last = data == null ? null : data.history().last();
      if (last != null) {
        origins.add(last.origin());
      }
    }
    return origins;
  }

  /**
   * The highest fencing token of the groups that the followers of this one have left or no longer
   * see.
   */
  public long tokenFloor(Group group) {
    return present().stream()
        .filter(each -> each.view.group().equals(group))
        .mapToLong(each -> each.report.tokenFloor())
        .max()
        .orElse(0);
  }

  /** Whether a present node has said that its disk has failed or hangs. */
  public boolean stalled(String node) {
    Entry entry = of(node);
    return entry != null && entry.report.stalled();
  }

  /** The voters that do not acknowledge writes, according to the leader of the view. */
  public List<String> idle(GroupView view) {
    Entry entry = of(view.leader());
    return entry == null || !entry.view.group().equals(view.group())
        ? List.of()
        : entry.report.idle();
  }

  public boolean has(String node) {
    return of(node) != null;
  }

  /** Whether a present node has said that it knows the group only from hearsay. */
  boolean onlyHeardOf(String node, Group group) {
    Entry entry = of(node);
    return entry != null
        && entry.view.group().equals(group)
        && entry.report.knowledge() == Knowledge.HEARSAY;
  }

  /**
   * Whether a process that is absent has last said that nodes of the group have failed. Present
   * nodes do not count, because two of them would keep confirming each other.
   */
  boolean failureLeftBehind(GroupView view) {
    return byRun.values().stream()
        .filter(each -> each.report.knowledge() == Knowledge.FAILURE)
        .filter(each -> each.view.group().equals(view.group()) && !view.newerThan(each.view))
        .anyMatch(each -> !host.nodes().contains(each.report.node()));
  }

  /** Whether a present node has said that it follows another group. */
  boolean followsOther(String node, Group group) {
    Entry entry = of(node);
    return entry != null && !entry.view.group().equals(group);
  }

  /** Whether the present node of a member has said that it does not run that replica. */
  boolean vacated(GroupView view, Endpoint member) {
    Entry entry = of(member.node());
    if (entry == null) {
      return false;
    }
    Group followed = entry.view.group();
    if (followed.equals(view.group())) {
      return member.number() <= entry.report.endedReplica();
    }
    // The first voter of a successor may not have heard of it yet.
    return view.term() > 0 || view.index() > 0 || followed.compareTo(view.group()) > 0;
  }
}
