package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Host;
import io.microraft.RaftNode;
import io.microraft.impl.task.LeaderElectionTimeoutTask;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftTerm;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Corrects MicroRaft's elections where they would start late or not end. These rules decide only
 * how soon a group has a leader: safety does not depend on them.
 */
final class Elections {
  /** After this time, a voter that still wants a pre-vote has asked again. */
  private static final long REQUEST_MILLIS = 200;

  /** Shorter than the leader timeout, so that the old leader can still save a failed handover. */
  private static final long SUCCESSOR_MILLIS = 500;

  private final Host host;
  private final Endpoint self;
  private final RaftNode raft;
  private final RaftClock clock;
  private final Runnable checkLeader;
  private @Nullable PreVoteRequest lastRequest;
  private long lastRequestAt;
  private int yieldedTerm;
  private long yieldedAt;

  /** The latest term in which this replica knew a leader. */
  private int lastLedTerm;

  /** The node of the latest leader that seemed gone. Gossip may still list it. */
  private String goneLeader = "";

  private int reportedTerm;
  private boolean led;

  /** When the latest leader was lost, or the latest term without one began. */
  private long leaderlessSince;

  private long handoverEndsAt = Long.MIN_VALUE;

  Elections(Host host, Endpoint self, RaftNode raft, RaftClock clock, Runnable checkLeader) {
    this.host = host;
    this.self = self;
    this.raft = raft;
    this.clock = clock;
    this.checkLeader = checkLeader;
    this.leaderlessSince = host.now();
  }

  void reported(RaftTerm term) {
    if (term.getLeaderEndpoint() != null) {
      lastLedTerm = term.getTerm();
    }
    if (led || term.getTerm() != reportedTerm) {
      leaderlessSince = host.now();
    }
    led = term.getLeaderEndpoint() != null;
    reportedTerm = term.getTerm();
  }

  /**
   * Starts the election at once on the first voter. The others learn of the crash at about the same
   * time, and would split the votes if they did the same.
   */
  void leaderGone(List<String> voters) {
    if (raft.getTerm().getLeaderEndpoint() instanceof Endpoint leader) {
      goneLeader = leader.node();
    }
    clock.skipLeaderTimeout();
    if (lastRequest != null && host.now() - lastRequestAt < REQUEST_MILLIS) {
      // Repeats the last pre-vote request. Its sender learned of the crash earlier, and was refused
      // because the leader still seemed alive.
      raft.handle(lastRequest);
    } else if (turn(voters) == 0) {
      checkLeader.run();
    }
  }

  /**
   * This leader asks another voter to take over. Followers whose connection to that voter is still
   * opening would elect this one again, and MicroRaft would log an error.
   */
  void handingOver() {
    handoverEndsAt = host.now() + SUCCESSOR_MILLIS;
  }

  /** Returns whether MicroRaft should handle the message. */
  boolean received(RaftMessage message) {
    if (message instanceof PreVoteRequest request) {
      lastRequest = request;
      lastRequestAt = host.now();
    }
    adoptTermOfRefusal(message);
    return !(message instanceof PreVoteResponse response
        && response.isGranted()
        && response.getTerm() == yieldedTerm
        && host.now() - yieldedAt < REQUEST_MILLIS);
  }

  /** This replica responds to another's request for a pre-vote. */
  void responding(Endpoint candidate, PreVoteResponse response, List<String> voters) {
    if (response.isGranted()) {
      // Two voters that grant each other a pre-vote would split the votes, so the later one yields.
      // It does so once per term, or a candidate that hears no response would block all others.
      if (response.getTerm() > yieldedTerm
          && voters.indexOf(candidate.node()) < voters.indexOf(self.node())) {
        yieldedTerm = response.getTerm();
        yieldedAt = host.now();
      }
    } else if (led && !self.equals(raft.getTerm().getLeaderEndpoint())) {
      // A follower that refuses a shorter log starts its own election if its leader is overdue. One
      // without a leader may just have voted, and would interrupt that election.
      checkLeader.run();
    }
  }

  /**
   * Whether it is this voter's turn to ask for votes. A candidate is invisible during its flush, so
   * voters that start together would split the votes.
   */
  boolean mayStand(List<String> voters) {
    // A running election gets a turn too, or a new term would interrupt it just before it ends.
    long running = termsWithoutLeader() > 0 ? 1 : 0;
    return host.now() >= handoverEndsAt
        && host.now() - leaderlessSince >= (turn(voters) + running) * clock.roundMillis() * 3 / 4;
  }

  /** Voters that are gone get no turn: the others would wait for them in every term. */
  private long turn(List<String> voters) {
    List<String> present = host.nodes();
    return voters.stream()
        .takeWhile(node -> !node.equals(self.node()))
        .filter(node -> present.contains(node) && !lost(node))
        .count();
  }

  private boolean lost(String node) {
    return node.equals(goneLeader) && !host.connected(node);
  }

  /** The delay of one of MicroRaft's timers. Election timeouts grow with each failed term. */
  long hostDelay(Runnable task, long delay, TimeUnit unit) {
    return clock.hostDelay(
        delay, unit, termsWithoutLeader(), task instanceof LeaderElectionTimeoutTask);
  }

  private int termsWithoutLeader() {
    return raft.getTerm().getTerm() - lastLedTerm;
  }

  /**
   * Adopts the term of a voter that has refused a pre-vote. MicroRaft 0.9 does not, so the only
   * replica that can win would ask for a past term forever. A vote request of that term with an
   * empty log, which is not granted, makes it adopt the term. The next term does not count, because
   * a refusal may repeat the term that was asked for.
   */
  private void adoptTermOfRefusal(RaftMessage message) {
    if (message instanceof PreVoteResponse refusal
        && !refusal.isGranted()
        && refusal.getTerm() > raft.getTerm().getTerm() + 1) {
      raft.handle(
          RaftCodec.MODEL
              .createVoteRequestBuilder()
              .setGroupId(raft.getGroupId())
              .setSender(refusal.getSender())
              .setTerm(refusal.getTerm())
              .setLastLogTerm(0)
              .setLastLogIndex(0)
              .setSticky(false)
              .build());
    }
  }
}
