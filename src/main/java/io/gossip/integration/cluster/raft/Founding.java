package io.gossip.integration.cluster.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Agrees on the first voters, which Raft has to be given: Paxos for this one decision, by all nodes
 * that are present. A majority of them has to accept, and as many as are expected at least. If that
 * is more than half of all that will ever be, no two groups can be founded.
 */
final class Founding {
  /** A round that has not ended by then has met lost messages, or another that was quicker. */
  private static final long ROUND_MILLIS = 300;

  /**
   * A round of questions.
   *
   * @param succession of the group that is to be founded
   */
  record Ballot(long succession, long number, String node) implements Comparable<Ballot> {
    static final Ballot NONE = new Ballot(0, 0, "");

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
   * What a node answers.
   *
   * @param promised the latest round that asked it; it takes no part in earlier ones
   * @param accepted in which round it accepted a group
   */
  record Vote(Ballot promised, Ballot accepted, @Nullable Group group) {
    void write(ByteWriter out) {
      promised.write(out);
      accepted.write(out);
      Group.writeOptional(group, out);
    }

    static Vote read(ByteReader in) {
      return new Vote(Ballot.read(in), Ballot.read(in), Group.readOptional(in));
    }
  }

  private final String self;
  private final int expectNodes;
  private Vote own = new Vote(Ballot.NONE, Ballot.NONE, null);

  private Ballot asking = Ballot.NONE;
  private Ballot latest = Ballot.NONE;
  private Vote best = own;
  private @Nullable Group proposal;
  private final Set<String> agree = new TreeSet<>();
  private long since = Long.MIN_VALUE / 2;

  Founding(String self, int expectNodes) {
    this.self = self;
    this.expectNodes = expectNodes;
  }

  /** Whether enough nodes are there. */
  boolean enough(List<String> nodes) {
    return nodes.size() >= expectNodes;
  }

  /** Answers a question of a node that wants to found; with a group it is whether to accept it. */
  Vote asked(Ballot ballot, @Nullable Group group) {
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
  void restore(Vote vote) {
    own = vote;
  }

  /** Whether a round of this node is under way. */
  boolean asks(long now) {
    return now - since < ROUND_MILLIS;
  }

  /** Begins a round. */
  void begin(long succession, long now) {
    Ballot highest = latest.compareTo(own.promised) > 0 ? latest : own.promised;
    long number = highest.succession == succession ? highest.number + 1 : 1;
    asking = new Ballot(succession, number, self);
    best = new Vote(Ballot.NONE, Ballot.NONE, null);
    proposal = null;
    agree.clear();
    since = now;
  }

  /** An answer came. */
  void answered(String node, Vote vote) {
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

  boolean agrees(String node) {
    return agree.contains(node);
  }

  /** Who of these nodes agrees to the present question, if they are enough to go on. */
  @Nullable List<String> agreed(List<String> nodes, long now) {
    List<String> all = nodes.stream().filter(agree::contains).toList();
    boolean enough = all.size() > nodes.size() / 2 && enough(all);
    // Every node must be heard first: any of them may hold the data, or run an older version.
    boolean waits = proposal == null && all.size() < nodes.size();
    return enough && asks(now) && !waits ? all : null;
  }

  /** Proposes a group, or the one that some have accepted already. */
  void propose(Group wished) {
    Group accepted = best.group;
    proposal = accepted == null ? wished : accepted;
    agree.clear();
  }

  /** The present question. */
  Ballot ballot() {
    return asking;
  }

  /** What is proposed; {@code null} as long as this node only asks for the others' consent. */
  @Nullable Group proposal() {
    return proposal;
  }

  /** A group is there. */
  void done() {
    since = Long.MIN_VALUE / 2;
    proposal = null;
    agree.clear();
  }
}
