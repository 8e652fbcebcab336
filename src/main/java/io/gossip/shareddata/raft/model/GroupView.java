package io.gossip.shareddata.raft.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * A group's membership, as announced by its leader.
 *
 * @param term the leader's term
 * @param index the log index of the last membership change
 * @param leader the leader's node
 * @param voters the replicas whose majority decides
 * @param learners the replicas that do not vote
 */
public record GroupView(
    Group group,
    long term,
    long index,
    String leader,
    List<Endpoint> voters,
    List<Endpoint> learners) {

  /** A group that has just been founded. */
  public static GroupView of(Group group) {
    return new GroupView(
        group, 0, 0, group.first().stream().findFirst().orElse(""), group.voters(), List.of());
  }

  public boolean newerThan(GroupView other) {
    int groups = group.compareTo(other.group);
    return groups != 0
        ? groups > 0
        : term > other.term || (term == other.term && index > other.index);
  }

  public boolean has(Endpoint endpoint) {
    return voters.contains(endpoint) || learners.contains(endpoint);
  }

  /** Whether the replica was added before this view, and is not part of it. */
  public boolean removed(Endpoint replica) {
    return replica.number() <= index && !has(replica);
  }

  /** Nodes of the voters. */
  public List<String> voterNodes() {
    return voters.stream().map(Endpoint::node).toList();
  }

  /** Nodes of the voters and the learners. */
  public List<String> memberNodes() {
    return Stream.concat(voters.stream(), learners.stream()).map(Endpoint::node).toList();
  }

  public void write(ByteWriter out) {
    group.write(out);
    out.number(term).number(index).text(leader);
    out.all(voters, (bytes, each) -> each.write(bytes));
    out.all(learners, (bytes, each) -> each.write(bytes));
  }

  public static GroupView read(ByteReader in) {
    return new GroupView(
        Group.read(in),
        in.number(),
        in.number(),
        in.text(),
        in.all(Endpoint::read),
        in.all(Endpoint::read));
  }
}
