package io.gossip.shareddata.raft.leader;

import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupSize;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the leader's next membership change. The goal is an odd number of live voters on nodes
 * that stay, spread by {@link Placement}; one more voter would not tolerate another failure.
 *
 * @param self the leader's node
 * @param staying present nodes that can host a replica and are not leaving
 * @param maxVoters voters to have if there are enough nodes
 * @param size the {@link GroupSize} of a durable group; 0 for any other, which follows its nodes
 * @param standby a node that should hold a copy even if no voter is needed
 */
public record Membership(
    String self,
    List<String> staying,
    List<Member> voters,
    List<Member> learners,
    int maxVoters,
    int size,
    @Nullable String standby,
    Placement placement) {
  /** The limit of MicroRaft. */
  private static final int MAX_LEARNERS = 2;

  enum Status {
    STAYING,
    /** Shutting down, with time to wait for a replacement. */
    LEAVING,
    /** Shutting down and nearly out of time, or stopped and removed by an operator. */
    LEAVING_NOW,
    /** A durable voter that is not running, but keeps its seat. */
    STOPPED,
    /** A durable voter whose seat goes to the next spare node, and which counts until then. */
    LOST,
    /** Declared failed, but it may return. */
    ABSENT,
    /** Absent for longer than {@code replaceMillis}. */
    OVERDUE,
    /** Can never return. Its node, if it runs, can get a new replica only after its removal. */
    ENDED
  }

  /**
   * A replica as the leader sees it.
   *
   * @param healthy it is up to date and has responded recently
   * @param silent it has stopped responding, even if it has not been declared failed yet
   */
  record Member(Endpoint endpoint, Status status, boolean healthy, boolean silent) {
    String node() {
      return endpoint.node();
    }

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

  /** The first change that is due. Repairs come before handovers, and these before growth. */
  Optional<Step> next() {
    if (staying.isEmpty()) {
      // When all nodes close, a change could only cost the quorum that their last calls need.
      return Optional.empty();
    }
    return first(Action.REMOVE, learners, learner -> !learner.stays())
        .or(() -> removeVoter(this::dead))
        .or(this::promote)
        .or(this::transferLeadership)
        .or(() -> removeVoter(this::mayLeave))
        .or(() -> removeVoter(voter -> surplus()))
        .or(this::add)
        .or(this::moveLearner);
  }

  /** Only the removal of a leaving voter lowers the size, and only an operator makes one leave. */
  int sizeAfter(Step step) {
    boolean lowers =
        step.action == Action.REMOVE
            && count(voter -> voter.leaves() && voter.endpoint.equals(step.member)) > 0;
    return lowers ? Math.min(size, odd(voters.size() - 1)) : size;
  }

  private int count(Predicate<Member> condition) {
    return (int) voters.stream().filter(condition).count();
  }

  /**
   * Voters that may return count, so that a restart does not shrink the group and grow it again.
   */
  private int target() {
    int away = count(voter -> voter.absent() || voter.status == Status.STOPPED);
    return Math.max(kept(), odd(Math.min(maxVoters, staying.size() + away)));
  }

  /** The size of a durable group once the voters that an operator removes have gone. */
  private int kept() {
    int leaving = count(Member::leaves);
    return leaving == 0 || size == 0 ? size : Math.min(size, odd(voters.size() - leaving));
  }

  /** Whether the group keeps its size without one more of the voters that are not leaving. */
  private boolean aboveSize() {
    return voters.size() - count(Member::leaves) > kept();
  }

  private boolean complete() {
    return count(Member::seated) >= target();
  }

  private boolean surplus() {
    return count(Member::stays) == voters.size() && voters.size() > target();
  }

  private boolean dead(Member voter) {
    return switch (voter.status) {
      case ENDED, OVERDUE -> true;
      // Each spare that is up to date frees one seat, even if other lost voters get none. The seat
      // is freed first: a spare that failed as a fourth voter would cost the quorum.
      case LOST ->
          aboveSize() || (voters.size() >= size && learners.stream().anyMatch(Member::healthy));
      // It keeps its seat only while its return would help more than its removal.
      case ABSENT -> complete() || count(Member::leaves) > 0;
      // A voter that has to close at once must not leave its quorum to one that does not respond.
      default ->
          voter.silent
              && count(each -> each.status == Status.LEAVING_NOW) > 0
              && (voter.leaves() || aboveSize());
    };
  }

  private boolean mayLeave(Member voter) {
    return voter.status == Status.LEAVING_NOW || (voter.leaves() && complete());
  }

  private boolean leads(Member member) {
    return member.node().equals(self);
  }

  /**
   * Removes such a voter if the healthy voters are still a majority without it: a silent one, else
   * the worst placed, else the newest.
   */
  private Optional<Step> removeVoter(Predicate<Member> condition) {
    Comparator<Member> ranking =
        Comparator.comparing(Member::silent)
            .thenComparing(Member::node, placement.ranking(nodes(voters, voter -> true)));
    return voters.stream()
        .filter(voter -> !leads(voter) && condition.test(voter))
        .filter(voter -> 2 * count(each -> each.healthy && !each.equals(voter)) >= voters.size())
        .reduce((older, newer) -> ranking.compare(older, newer) > 0 ? older : newer)
        .map(voter -> new Step(Action.REMOVE, voter.endpoint));
  }

  /** A seat of a complete group moves only while every voter is up to date. */
  private Optional<Step> promote() {
    if (complete()) {
      return count(Member::healthy) == voters.size()
          ? betterVoter().flatMap(this::promoteIfHealthy)
          : Optional.empty();
    }
    // An even number of voters tolerates no more failures than the odd number below it, and has one
    // more voter that can fail. The group therefore grows beyond its size only by two.
    boolean replaces = count(Member::seated) < Math.max(voters.size(), size);
    boolean endsOdd =
        voters.size() % 2 == 0 || learners.stream().filter(Member::healthy).count() > 1;
    if (!replaces && !endsOdd) {
      return Optional.empty();
    }
    return successor()
        .or(() -> placement.best(nodes(learners, Member::healthy), nodes(voters, Member::seated)))
        .flatMap(this::promoteIfHealthy);
  }

  private Optional<Step> promoteIfHealthy(String node) {
    return first(Action.PROMOTE, learners, each -> each.healthy && each.node().equals(node));
  }

  /**
   * The node that should take the seat of a worse placed voter. It is promoted first, and the voter
   * is then removed as surplus. No seat moves while a voter is missing or leaving.
   */
  private Optional<String> betterVoter() {
    return voters.size() == target() && count(Member::stays) == target()
        ? placement.improvement(nonVoters(), nodes(voters, voter -> true), self)
        : Optional.empty();
  }

  /**
   * The best placed node for the seat of a leaving voter, as long as the group can wait for it.
   * After a failure, any learner that is up to date restores the fault tolerance sooner.
   */
  private Optional<String> successor() {
    boolean canWait =
        count(Member::leaves) > 0
            && voters.stream()
                .allMatch(each -> !each.silent && (each.stays() || each.status == Status.LEAVING));
    if (!canWait || complete()) {
      return Optional.empty();
    }
    List<String> silent = nodes(learners, Member::silent);
    return placement.best(
        nonVoters().stream().filter(node -> !silent.contains(node)).toList(),
        nodes(voters, Member::seated));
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
    Optional<String> successor = successor().filter(node -> !member(node));
    if (successor.isPresent()) {
      return learners.size() < MAX_LEARNERS ? successor.map(Membership::adding) : makeRoom();
    }
    // A sole voter gets a learner, so that a second copy exists.
    int members = Math.max(target(), Math.min(2, staying.size()));
    if (count(Member::seated) + learners.size() >= members || learners.size() >= MAX_LEARNERS) {
      return Optional.empty();
    }
    List<String> group =
        Stream.concat(voters.stream().filter(Member::seated), learners.stream())
            .map(Member::node)
            .toList();
    return placement
        .best(staying.stream().filter(node -> !member(node)).toList(), group)
        .map(Membership::adding);
  }

  /** Removes a silent learner, or else one that is not the standby once both have caught up. */
  private Optional<Step> makeRoom() {
    boolean caughtUp = learners.stream().allMatch(Member::healthy);
    return first(Action.REMOVE, learners, Member::silent)
        .or(() -> first(Action.REMOVE, learners, each -> caughtUp && !each.node().equals(standby)));
  }

  private static Step adding(String node) {
    return new Step(Action.ADD, new Endpoint(node, 0));
  }

  private boolean member(String node) {
    return Stream.concat(voters.stream(), learners.stream())
        .anyMatch(each -> each.node().equals(node));
  }

  /** The staying nodes without a vote. Those that have a copy or need one come first. */
  private List<String> nonVoters() {
    List<String> voting = nodes(voters, voter -> true);
    return Stream.of(
            nodes(learners, Member::healthy).stream(),
            nodes(learners, learner -> true).stream(),
            Stream.ofNullable(standby),
            staying.stream())
        .flatMap(each -> each)
        .distinct()
        .filter(node -> !voting.contains(node))
        .toList();
  }

  /**
   * The learners that a complete group should have: the requested standby, and a node that is to
   * get a seat or else the best placed standby. Only a sole voter keeps two standbys.
   */
  private List<String> wantedLearners() {
    List<String> voting = nodes(voters, voter -> true);
    Optional<String> requested =
        Optional.ofNullable(standby).filter(node -> !voting.contains(node));
    boolean free = requested.isEmpty() ? !learners.isEmpty() : voters.size() == 1;
    List<String> candidates = Stream.concat(requested.stream(), nonVoters().stream()).toList();
    Optional<String> placed =
        betterVoter().or(() -> free ? placement.best(candidates, voting) : Optional.empty());
    return Stream.concat(requested.stream(), placed.stream()).distinct().toList();
  }

  /** The previous standby is removed only when the next one has caught up. */
  private Optional<Step> moveLearner() {
    if (!complete()) {
      return Optional.empty();
    }
    List<String> wanted = wantedLearners();
    if (!learners.stream().allMatch(Member::healthy)) {
      // A better placed node that does not respond must not keep a new node from becoming ready.
      return standby == null || member(standby)
          ? Optional.empty()
          : first(Action.REMOVE, learners, each -> each.silent && wanted.contains(each.node()));
    }
    return learners.size() >= MAX_LEARNERS
        ? first(Action.REMOVE, learners, each -> !wanted.contains(each.node()))
        : wanted.stream().filter(node -> !member(node)).findFirst().map(Membership::adding);
  }

  private static List<String> nodes(List<Member> members, Predicate<Member> condition) {
    return members.stream().filter(condition).map(Member::node).toList();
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
