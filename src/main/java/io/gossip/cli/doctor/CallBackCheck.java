package io.gossip.cli.doctor;

import io.gossip.bus.SharedDataConflict;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.remote.internal.CalledBack;
import io.gossip.remote.internal.PeerProbe;

/**
 * Whether the peer reaches this host over TCP, its time and its Raft quorum; only our own peers
 * say.
 */
final class CallBackCheck {
  private static final String BACK = "tcp-back";
  private static final String CLOCK = "clock";
  private static final String QUORUM = "quorum";

  /** Times of events and maintenances read odd from here on. */
  private static final long BAD_MILLIS = 2_000;

  private final PeerProbe probe;
  private final Findings findings;

  CallBackCheck(PeerProbe probe, Findings findings) {
    this.probe = probe;
    this.findings = findings;
  }

  /**
   * @param port that the peer shall reach; 0 for any
   */
  void run(MemberAddress peer, int port) {
    Tried<CalledBack> call = Tried.of(probe.callBack(peer, port));
    if (!call.done() && call.trouble() == null) {
      findings.failed(
          BACK,
          "cannot listen on this host: " + call.problem(),
          "Choose a free port with --bind, or stop the process that uses this one.");
    } else if (!call.done() || !call.value().answered()) {
      findings.unknown(BACK, "the member did not respond to the inbound TCP test");
    } else if (call.value().reached()) {
      findings.ok(BACK, "the peer reaches this host over TCP");
    } else {
      findings.failed(
          BACK,
          "the peer cannot reach this host over TCP",
          "Allow inbound TCP to the gossip port, and test that port with --bind. Members"
              + " exchange state over TCP in both directions.");
    }
    if (call.done() && call.value().answered()) {
      clock(call.value().clockAheadMillis());
      quorum(call.value().quorum());
    } else {
      findings.unknown(CLOCK, "the member does not report its time");
    }
  }

  private void quorum(QuorumStatus status) {
    if (status == QuorumStatus.AVAILABLE) {
      findings.ok(QUORUM, "no node reports a lost Raft quorum");
    } else if (status == QuorumStatus.LOST) {
      findings.failed(
          QUORUM,
          "the Raft quorum is lost: maps, locks and counters are unavailable",
          "Add --web HOST:PORT, or run 'gossip top', to see the cause and the remedy that fits the running nodes.");
    } else if (status == QuorumStatus.CONFLICT) {
      findings.failed(
          QUORUM,
          "the cluster contains conflicting maps, locks and counters; each set is intact",
          "'gossip top' shows their IDs. " + SharedDataConflict.ADVICE + ".");
    }
  }

  private void clock(long ahead) {
    String text =
        "the member's clock is "
            + (ahead < 0
                ? DurationWords.of(-ahead) + " behind"
                : DurationWords.of(ahead) + " ahead")
            + (Math.abs(ahead) < BAD_MILLIS ? ", including network delay" : "");
    if (Math.abs(ahead) < BAD_MILLIS) {
      findings.ok(CLOCK, text);
    } else {
      findings.warning(
          CLOCK,
          text,
          "Synchronize both clocks with NTP. Failure detection is not affected, but event times and"
              + " maintenance windows are off by this amount.");
    }
  }

  /** Durations in one unit. */
  private static final class DurationWords {
    private DurationWords() {}

    static String of(long millis) {
      return millis < 10_000 ? millis + " ms" : millis / 1_000 + " s";
    }
  }
}
