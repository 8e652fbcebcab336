package io.gossip.shareddata.raft;

import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.engine.Replica;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects a directory that has gone back in time. Each node remembers what other replicas have
 * shown to be on their disks. A restarted replica asks a node for that before it exchanges any Raft
 * message with it, and asks all present voters before it takes part at all.
 */
final class RestartCheck {
  /** How long a replica that sees a quorum waits for the remaining voters. */
  private static final long PATIENCE_MILLIS = 2_000;

  private static final int MAX_REPLICAS = 64;

  /** Within one term, the log of a replica never loses what it has acknowledged. */
  private record Progress(long term, long index) {
    static final Progress NONE = new Progress(0, 0);

    boolean isBefore(Progress other) {
      return term < other.term || (term == other.term && index < other.index);
    }
  }

  private record Source(long origin, Endpoint replica) {}

  private final Host host;
  private final Outbox outbox;
  private final Map<Source, Progress> seen = Newest.used(MAX_REPLICAS);
  private final Set<String> cleared = new HashSet<>();
  private @Nullable Source checked;

  private long quorumSince = Long.MAX_VALUE;
  private boolean open;
  private boolean behind;

  RestartCheck(Host host, Outbox outbox) {
    this.host = host;
    this.outbox = outbox;
  }

  /** Notes what a message proves. A leader sends entries before it has flushed them. */
  void observe(Group group, RaftMessage message) {
    long index;
    switch (message) {
      case AppendEntriesSuccessResponse success -> index = success.getLastLogIndex();
      case AppendEntriesRequest append -> index = append.getCommitIndex();
      case VoteRequest _, VoteResponse _ -> index = 0;
      default -> {
        return;
      }
    }
    seen.merge(
        new Source(group.origin(), (Endpoint) message.getSender()),
        new Progress(message.getTerm(), index),
        (old, next) -> old.isBefore(next) ? next : old);
  }

  void onRestarted(String from, ControlMessage.Restarted question) {
    Progress progress =
        seen.getOrDefault(
            new Source(question.origin(), new Endpoint(from, question.replica())), Progress.NONE);
    outbox.send(
        from,
        new ControlMessage.Acknowledged(
            question.origin(), question.replica(), progress.term, progress.index));
  }

  /** Starts to check a replica that an earlier process may have run. */
  void begin(Group group, Endpoint replica) {
    end();
    checked = new Source(group.origin(), replica);
  }

  void end() {
    checked = null;
    cleared.clear();
    quorumSince = Long.MAX_VALUE;
    open = false;
    behind = false;
  }

  /** The answer may include what this process has sent, so the replica's current log decides. */
  void onAcknowledged(String from, ControlMessage.Acknowledged answer, Replica local) {
    if (new Source(answer.origin(), new Endpoint(host.self(), answer.replica())).equals(checked)) {
      cleared.add(from);
      behind |=
          new Progress(local.view().term(), local.lastIndex())
              .isBefore(new Progress(answer.term(), answer.index()));
    }
  }

  /** Whether the local replica has less than it once acknowledged. */
  boolean behind() {
    return behind;
  }

  /** Asks the present voters, until the replica may take part. */
  void tick(GroupView view) {
    if (checked == null || open) {
      return;
    }
    List<String> present = view.voterNodes().stream().filter(host.nodes()::contains).toList();
    boolean all =
        present.stream().filter(node -> !ask(node)).toList().isEmpty() && !host.awaitsDescription();
    // A leader that the stored view does not know can only have been elected without this replica.
    if (2 * present.size() > view.voters().size() || !cleared.isEmpty()) {
      quorumSince = Math.min(quorumSince, host.now());
      open = all || host.now() - quorumSince >= PATIENCE_MILLIS;
    }
  }

  /** Whether the local replica may exchange Raft messages with the node. */
  boolean allows(String node) {
    return checked == null || (ask(node) && !behind && open);
  }

  /** Returns whether the node has answered, or cannot. */
  private boolean ask(String node) {
    if (checked == null || cleared.contains(node) || node.equals(host.self())) {
      return true;
    }
    outbox.send(node, new ControlMessage.Restarted(checked.origin, checked.replica.number()));
    return false;
  }
}
