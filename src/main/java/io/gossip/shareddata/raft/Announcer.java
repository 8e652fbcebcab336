package io.gossip.shareddata.raft;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.leader.NodeTracker;
import io.gossip.shareddata.raft.leader.Quorum;
import io.gossip.shareddata.raft.leader.Reports;
import io.gossip.shareddata.raft.leader.Witnesses;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.NodeReport;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.message.NodeReport.Verdict;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.raft.store.Persistence;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's {@link NodeReport}, and tells the others when they need it. In a healthy
 * cluster only the leader announces. A node that has announced once keeps its announcement up to
 * date.
 */
final class Announcer {
  /** Long enough for several elections to fail. */
  private static final long LEADERLESS_MILLIS = 5_000;

  /** How often the summary of changing data is announced while groups meet. */
  private static final long REFRESH_MILLIS = 1_000;

  /** How long a sole voter that has stalled does not count as having kept its quorum. */
  private static final long STALE_MILLIS = 10_000;

  /** How long a verdict is in force. A group that appears later needs one of its own. */
  private static final long VERDICT_MILLIS = 15_000;

  private final Host host;
  private final Settings settings;
  private final Persistence persistence;
  private final Outbox outbox;
  private final ViewTracker views;
  private final LocalReplica local;
  private final NodeTracker nodeTracker;
  private final Quorum quorum;
  private final Reports reports;
  private final Witnesses witnesses;
  private final Availability availability;
  private @Nullable NodeReport report;
  private @Nullable GroupView reportedView;
  private @Nullable NodeReport announced;
  private @Nullable GroupView announcedView;
  private @Nullable Verdict verdict;
  private boolean mustSpeak;
  private long tokenFloor;
  private long verdictUntil;
  private long announcedAt;
  private long publishedVersion;
  private long leaderlessSince = Long.MAX_VALUE;
  private long leadingAt = Long.MAX_VALUE;
  private long staleUntil = Long.MIN_VALUE;

  Announcer(
      Host host,
      Settings settings,
      Persistence persistence,
      Outbox outbox,
      ViewTracker views,
      LocalReplica local,
      NodeTracker nodeTracker,
      Quorum quorum,
      Reports reports,
      Witnesses witnesses,
      Availability availability) {
    this.availability = availability;
    this.host = host;
    this.settings = settings;
    this.persistence = persistence;
    this.outbox = outbox;
    this.views = views;
    this.local = local;
    this.nodeTracker = nodeTracker;
    this.quorum = quorum;
    this.reports = reports;
    this.witnesses = witnesses;
  }

  /** This node has left a group, whose fencing tokens later ones must exceed. */
  void left(long highestToken) {
    exceed(highestToken);
    mustSpeak = true;
  }

  /** Asks the leader for fencing tokens above this one. */
  void exceed(long token) {
    tokenFloor = Math.max(tokenFloor, token);
  }

  void announceVerdict(Verdict decided) {
    verdict = decided;
    verdictUntil = host.now() + VERDICT_MILLIS;
  }

  /**
   * Publishes that this node closes although it still votes, and that the other voters do if no
   * node stays. A node that joins during the last moments learns the group too late to be counted,
   * and would otherwise wait forever for the successors of voters that have left in order.
   */
  void closing() {
    GroupView view = local.effectiveView();
    if (view == null || !view.voterNodes().contains(host.self())) {
      return;
    }
    nodeTracker.markClosed(host.self());
    if (nodeTracker.allLeaving()) {
      view.voterNodes().stream().filter(nodeTracker::leaving).forEach(nodeTracker::markClosed);
    }
    update(false);
    host.nodes().forEach(this::sendView);
  }

  /** Whether the report will change by the mere passing of time. */
  boolean pending() {
    return verdict != null || (report != null && report.data() != null);
  }

  /** Brings the report up to date, and announces it if necessary. */
  void update(boolean meeting) {
    GroupView view = views.known();
    if (view == null) {
      return;
    }
    boolean resigns =
        view.term() > 0
            && view.leader().equals(host.self())
            && !local.leads()
            && !views.resigned(view);
    if (resigns) {
      // Without a successor, nodes that have no replica would not learn that the leader is gone.
      views.resign();
    }
    NodeReport current = refresh(view, meeting);
    // The leader's announcement vanishes with it, and new nodes must not start an empty group.
    mustSpeak |=
        local.leads()
            || meeting
            || quorum.missing()
            // A voter that was rolled back may learn of its seat only from another replica's view.
            || (local.replica() != null && leaderlessSince <= host.now() - LEADERLESS_MILLIS)
            || current.stalled()
            || !current.closed().isEmpty()
            || (current.endedReplica() >= 0
                && view.voterNodes().contains(host.self())
                && local.replica() == null);
    if (mustSpeak && (resigns || outdated(view, current))) {
      announce(view, current);
    }
  }

  private NodeReport refresh(GroupView view, boolean meeting) {
    verdict = host.now() < verdictUntil ? verdict : null;

    // A node whose disk has stalled may not have stored its data, so others must not rely on its
    // copy.
    boolean stalled = persistence.stalled();
    GroupView effective = Objects.requireNonNull(local.effectiveView());
    NodeReport last = report;
    NodeReport next =
        new NodeReport(
            host.self(),
            host.run(host.self()),
            last == null ? 0 : last.version(),
            service(),
            views.durable(),
            settings.dataId() != 0,
            local.holdsCopy() && !stalled,
            endedReplica(view),
            tokenFloor,
            stalled,
            availability.observedIdle(),
            (meeting && !stalled) ? summary() : null,
            verdict,
            effective.voterNodes().stream().filter(nodeTracker::closed).toList(),
            witnesses.update(effective));
    if (!next.equals(last) || !view.equals(reportedView)) {
      next = next.with(next.version() + 1, next.data());
      reports.add(view, next);
    }
    report = next;
    reportedView = view;
    return next;
  }

  /** The history grows with each restart of a sole voter, so only its relevant part is sent. */
  private DataSummary summary() {
    return local.summary().abridged(reports.origins());
  }

  private long endedReplica(GroupView view) {
    Replica replica = local.replica();
    if (replica != null) {
      return replica.self().number() - 1;
    }
    // A rolled-back directory may know nothing of a seat that it has once taken.
    long seat =
        view.voters().stream()
            .filter(voter -> voter.node().equals(host.self()))
            .mapToLong(Endpoint::number)
            .filter(number -> number > 0 || (view.group().first().size() == 1 && view.index() > 0))
            .max()
            .orElse(-1);
    return Math.max(seat, persistence.latestReplica(view.group()));
  }

  private Service service() {
    long now = host.now();
    GroupView view = Objects.requireNonNull(local.effectiveView());
    if (now - leadingAt >= settings.restartMillis() && view.voters().size() == 1) {
      // This sole voter has stalled for restartMillis, so another node may have recovered and
      // served calls meanwhile. This group must not appear to have kept its quorum.
      staleUntil = now + STALE_MILLIS;
    }
    leadingAt = local.leads() ? now : Long.MAX_VALUE;
    if (!quorum.present(view) || now < staleUntil) {
      return Service.DOWN;
    }
    boolean led = !local.leader().isEmpty();
    views.working(led);
    leaderlessSince = led ? Long.MAX_VALUE : Math.min(leaderlessSince, now);
    if (local.leads() && !persistence.stalled()) {
      return Service.LEADING;
    }
    return !led && Math.min(now - leaderlessSince, views.followedForMillis()) >= LEADERLESS_MILLIS
        ? Service.DOWN
        : Service.FOLLOWING;
  }

  private boolean outdated(GroupView view, NodeReport current) {
    NodeReport last = announced;
    if (last == null || announcedView == null || !announcedView.group().equals(view.group())) {
      return true;
    }
    if (!view.equals(announcedView)
        && (local.leads() || quorum.missing() || current.data() != null)) {
      return true;
    }
    return !last.with(0, null).equals(current.with(0, null))
        // Without a newly relevant position, the other side would take this data for a branch.
        || positions(last) != positions(current)
        || (!Objects.equals(last.data(), current.data())
            && host.now() - announcedAt >= REFRESH_MILLIS);
  }

  private static int positions(NodeReport report) {
    DataSummary data = report.data();
    return data == null ? -1 : data.history().reached().size();
  }

  private void announce(GroupView view, NodeReport current) {
    announced = current;
    announcedView = view;
    announcedAt = host.now();
    ByteWriter out = new ByteWriter();
    // Without a flush, the view may rest on an entry that never reached a majority.
    (current.stalled() ? GroupView.of(view.group()) : view).write(out);
    views.roleTimes().write(out);
    current.write(out.flag(views.resigned(view)));
    Bytes announcement = out.done();
    Executor gate = current.stalled() ? Runnable::run : persistence.whenFlushed();
    gate.execute(
        () -> {
          if (current.version() >= publishedVersion) {
            publishedVersion = current.version();
            host.announce(announcement);
          }
        });
  }

  /** Sends the view and the report to one node. */
  void sendView(String node) {
    GroupView view = views.known();
    if (view != null && !node.equals(host.self())) {
      mustSpeak = true;
      outbox.send(
          node,
          new ControlMessage.View(view, refresh(view, report != null && report.data() != null)));
    }
  }
}
