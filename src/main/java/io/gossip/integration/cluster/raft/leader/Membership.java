package io.gossip.integration.cluster.raft.leader;

import io.gossip.integration.cluster.raft.model.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the leader's next membership change. The goal is an odd number of live voters on nodes
 * that stay; one more voter would not tolerate another failure.
 *
 * @param self the leader's node
 * @param staying present nodes that can host a replica and are not leaving
 * @param maxVoters voters to have if there are enough nodes
 * @param standby a node that should hold a copy even if no voter is needed
 */
public record Membership(
    String self,
    List<String> staying,
    List<Member> voters,
    List<Member> learners,
    int maxVoters,
    @Nullable String standby) {
  enum Status {
    STAYING,
    /** Shutting down, with time to wait for a replacement. */
    LEAVING,
    /** Shutting down, and nearly out of time. */
    LEAVING_NOW,
    /** A durable voter that is not running, but keeps its seat. */
    STOPPED,
    /** Declared failed, but it may return. */
    ABSENT,
    /** Absent for longer than {@code replaceMillis}. */
    OVERDUE,
    /** Can never return. */
    ENDED
  }

  /**
   * A replica as the leader sees it.
   *
   * @param healthy it is up to date and has responded recently
   * @param silent it has stopped responding, even if it has not been declared failed yet
   */
  record Member(Endpoint endpoint, Status status, boolean healthy, boolean silent) {
    boolean stays() {
      return status == Status.STAYING;
    }

    boolean seated() {
      return stays() || status == Status.STOPPED;
    }

    boolean leaves() {
      return status == Status.LEAVING || status == Status.LEAVING_NOW;
    }

    boolean absent() {
      return status == Status.ABSENT || status == Status.OVERDUE;
    }
  }

  enum Action {
    ADD,
    PROMOTE,
    REMOVE,
    TRANSFER_LEADERSHIP
  }

  /** A change. The endpoint of a node that is to be added has no number yet. */
  record Step(Action action, Endpoint member) {}

  Optional<Step> next() {
    if (staying.isEmpty()) {
      return Optional.empty();
    }
    return first(Action.REMOVE, learners, learner -> !learner.stays())
        .or(() -> removeVoter(this::dead))
        .or(this::promote)
        .or(this::transferLeadership)
        .or(() -> removeVoter(this::mayLeave))
        .or(() -> removeVoter(voter -> surplus()))
        .or(this::add)
        .or(this::moveStandby);
  }

  private int count(Predicate<Member> condition) {
    return (int) voters.stream().filter(condition).count();
  }

  private int target() {
    int away = count(voter -> voter.absent() || voter.status == Status.STOPPED);
    return odd(Math.min(maxVoters, staying.size() + away));
  }

  private boolean complete() {
    return count(Member::seated) >= target();
  }

  private boolean surplus() {
    return count(Member::stays) == voters.size() && voters.size() > target();
  }

  /** An absent voter keeps its seat only while its return would help more than its removal. */
  private boolean dead(Member voter) {
    return voter.status == Status.ENDED
        || (voter.absent() && (complete() || count(Member::leaves) > 0))
        || voter.status == Status.OVERDUE
        || (voter.silent && count(each -> each.status == Status.LEAVING_NOW) > 0);
  }

  private boolean mayLeave(Member voter) {
    return voter.status == Status.LEAVING_NOW || (voter.leaves() && complete());
  }

  private boolean leads(Member member) {
    return member.endpoint.node().equals(self);
  }

  /** Removes the newest such voter without which the healthy voters are still a majority. */
  private Optional<Step> removeVoter(Predicate<Member> condition) {
    return voters.stream()
        .filter(voter -> !leads(voter) && condition.test(voter))
        .filter(voter -> 2 * count(each -> each.healthy && !each.equals(voter)) >= voters.size())
        .reduce((older, newer) -> newer)
        .map(voter -> new Step(Action.REMOVE, voter.endpoint));
  }

  private Optional<Step> promote() {
    boolean replaces = count(Member::seated) < voters.size();
    boolean endsOdd =
        voters.size() % 2 == 0 || learners.stream().filter(Member::healthy).count() > 1;
    return !complete() && (replaces || endsOdd)
        ? first(Action.PROMOTE, learners, Member::healthy)
        : Optional.empty();
  }

  /** A change of leader restarts snapshot transfers, so it happens before or after them. */
  private Optional<Step> transferLeadership() {
    boolean due =
        count(voter -> leads(voter) && voter.leaves() && (learners.isEmpty() || mayLeave(voter)))
            > 0;
    return due
        ? first(Action.TRANSFER_LEADERSHIP, voters, voter -> voter.stays() && voter.healthy)
        : Optional.empty();
  }

  private Optional<Step> add() {
    // A sole voter gets a learner, so that a second copy exists. MicroRaft allows two learners.
    int members = Math.max(target(), Math.min(2, staying.size()));
    if (count(Member::seated) + learners.size() >= members || learners.size() >= 2) {
      return Optional.empty();
    }
    return staying.stream()
        .filter(node -> !member(node))
        .findFirst()
        .map(node -> new Step(Action.ADD, new Endpoint(node, 0)));
  }

  private boolean member(String node) {
    return Stream.concat(voters.stream(), learners.stream())
        .anyMatch(each -> each.endpoint.node().equals(node));
  }

  /** The previous standby is removed only when the next one has caught up. */
  private Optional<Step> moveStandby() {
    if (!complete() || !learners.stream().allMatch(Member::healthy)) {
      return Optional.empty();
    }
    if (learners.size() > 1) {
      return first(Action.REMOVE, learners, each -> !each.endpoint.node().equals(standby));
    }
    return Optional.ofNullable(standby)
        .filter(node -> !member(node))
        .map(node -> new Step(Action.ADD, new Endpoint(node, 0)));
  }

  private static Optional<Step> first(
      Action action, List<Member> members, Predicate<Member> condition) {
    return members.stream()
        .filter(condition)
        .findFirst()
        .map(each -> new Step(action, each.endpoint));
  }

  /** The number of voters for this many nodes. */
  public static int odd(int number) {
    return number % 2 == 0 ? Math.max(1, number - 1) : number;
  }
}
