package io.gossip.shareddata.raft.message;

import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Group;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Single-decree Paxos among the present nodes, which chooses the first voters of a Raft group. A
 * majority must accept, and at least {@code expectNodes}. If that is more than half of all nodes,
 * two groups cannot be created unless nodes restart and forget their votes.
 */
public final class BootstrapPaxos {
  /**
   * Identifies a round.
   *
   * @param succession of the group to create
   */
  public record Ballot(long succession, long number, String node) implements Comparable<Ballot> {
    public static final Ballot NONE = new Ballot(0, 0, "");

    private static final Comparator<Ballot> ORDER =
        Comparator.comparingLong(Ballot::succession)
            .thenComparingLong(Ballot::number)
            .thenComparing(Ballot::node);

    @Override
    public int compareTo(Ballot other) {
      return ORDER.compare(this, other);
    }

    void write(ByteWriter out) {
      out.number(succession).number(number).text(node);
    }

    static Ballot read(ByteReader in) {
      return new Ballot(in.number(), in.number(), in.text());
    }
  }

  /**
   * An acceptor's state.
   *
   * @param promised the highest ballot seen; lower ones are rejected
   * @param accepted the ballot in which it accepted the group
   */
  public record Vote(Ballot promised, Ballot accepted, @Nullable Group group) {
    public void write(ByteWriter out) {
      promised.write(out);
      accepted.write(out);
      Group.writeOptional(group, out);
    }

    public static Vote read(ByteReader in) {
      return new Vote(Ballot.read(in), Ballot.read(in), Group.readOptional(in));
    }
  }

  private final String self;
  private int expectNodes;
  private Vote own = new Vote(Ballot.NONE, Ballot.NONE, null);

  private Ballot asking = Ballot.NONE;
  private Ballot latest = Ballot.NONE;
  private Vote best = own;
  private @Nullable Group proposal;
  private final Set<String> agree = new TreeSet<>();
  private long deadline = Long.MIN_VALUE;

  public BootstrapPaxos(String self, int expectNodes) {
    this.self = self;
    this.expectNodes = expectNodes;
  }

  /** Changes the number of nodes that must take part. */
  public void expect(int nodes) {
    expectNodes = nodes;
  }

  /** Forgets a vote that concerns a successor of another group. Returns the new one. */
  public Vote forget() {
    latest = Ballot.NONE;
    own = new Vote(Ballot.NONE, Ballot.NONE, null);
    return own;
  }

  /** Whether enough nodes are present. */
  public boolean enough(List<String> nodes) {
    return nodes.size() >= expectNodes;
  }

  /** Handles a prepare request, or an accept request if it has a group. */
  public Vote asked(Ballot ballot, @Nullable Group group) {
    if (ballot.compareTo(own.promised) >= 0) {
      boolean same = ballot.succession == own.accepted.succession;
      own =
          group == null
              ? new Vote(ballot, same ? own.accepted : Ballot.NONE, same ? own.group : null)
              : new Vote(ballot, ballot, group);
    }
    return own;
  }

  /** Continues with the vote of this node's previous process. */
  public void restore(Vote vote) {
    own = vote;
  }

  /** Whether a round of this node is under way. */
  public boolean asks(long now) {
    return now < deadline;
  }

  /** Begins a round, which is given up at the deadline. */
  public void begin(long succession, long roundDeadline) {
    Ballot highest = latest.compareTo(own.promised) > 0 ? latest : own.promised;
    long number = highest.succession == succession ? highest.number + 1 : 1;
    asking = new Ballot(succession, number, self);
    best = new Vote(Ballot.NONE, Ballot.NONE, null);
    proposal = null;
    agree.clear();
    deadline = roundDeadline;
  }

  /** Handles a response. */
  public void answered(String node, Vote vote) {
    if (vote.promised.compareTo(latest) > 0) {
      latest = vote.promised;
    }
    if ((proposal == null ? vote.promised : vote.accepted).equals(asking)) {
      agree.add(node);
    }
    if (vote.group != null && vote.accepted.compareTo(best.accepted) > 0) {
      best = vote;
    }
  }

  public boolean agrees(String node) {
    return agree.contains(node);
  }

  /** The nodes that agree in the current phase; {@code null} if they are too few. */
  public @Nullable List<String> agreed(List<String> nodes, long now) {
    List<String> all = nodes.stream().filter(agree::contains).toList();
    boolean enough = all.size() > nodes.size() / 2 && enough(all);
    // Every node must be heard first, because any of them may hold the data.
    boolean waits = proposal == null && all.size() < nodes.size();
    return enough && asks(now) && !waits ? all : null;
  }

  /** Proposes a group, or the one that some have accepted already. */
  public void propose(Group wished) {
    Group accepted = best.group;
    proposal = accepted == null ? wished : accepted;
    agree.clear();
  }

  /** The current ballot. */
  public Ballot ballot() {
    return asking;
  }

  /** The proposed group; {@code null} during the prepare phase. */
  public @Nullable Group proposal() {
    return proposal;
  }

  /** Ends the round, because a group exists. */
  public void done() {
    deadline = Long.MIN_VALUE;
    proposal = null;
    agree.clear();
  }
}
