package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.DataReport;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.shareddata.calls.DataCalls;
import io.gossip.shareddata.calls.ObservedCalls;
import io.gossip.shareddata.raft.Consensus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the figures and problems of a node that runs Raft. Used on the peer's event loop. */
final class RaftReports {
  private static final long DISK_MILLIS = 2_000;

  private final RaftPeer peer;
  private final RaftHost host;
  private @Nullable DiskSpace disk;
  private boolean measuring;

  RaftReports(RaftHost host) {
    this.peer = host.peer();
    this.host = host;
  }

  /** The timers end with the peer. Returns an action that withdraws the reports. */
  Runnable start(ObservedCalls calls, Monitoring monitoring) {
    List<Runnable> withdrawals =
        List.of(
            new ProblemReporter(peer, calls).start(monitoring, this::check),
            monitoring.addSection(stats -> RaftStats.addTo(stats, host)),
            monitoring.report(Scope.LOCAL, host::problems));
    if (host.directory() != null) {
      peer.every(1, DISK_MILLIS, this::measureDisk);
    }
    return () -> withdrawals.forEach(Runnable::run);
  }

  /** A hanging disk occupies one worker at most. */
  private void measureDisk() {
    DataDirectory directory = host.directory();
    if (directory != null && !measuring) {
      measuring = true;
      directory
          .space()
          .get()
          .onComplete(
              (space, _) -> {
                disk = space;
                measuring = false;
              });
    }
  }

  private DataReport check(DataCalls calls) {
    Consensus consensus = host.inUse();
    DataDirectory directory = host.directory();
    host.check().diskNotice(directory == null ? "" : directory.storage().disk().notice());
    return host.check().next(consensus == null ? null : consensus.status(), disk, calls);
  }
}
