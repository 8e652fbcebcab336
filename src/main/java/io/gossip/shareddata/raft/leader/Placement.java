package io.gossip.shareddata.raft.leader;

import io.gossip.shareddata.raft.model.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Ranks nodes by how much they would fail together with the members of a group: fewer members in
 * the same zone first, then nodes that name their zone, then fewer members on the same host.
 *
 * <p>Each move lowers the sum of these counts over the group, so a series of moves always ends.
 *
 * @param places gives the place of a node
 */
public record Placement(Function<String, Place> places) {
  /** Orders nodes, best first. A node is not compared with itself if it is in the group. */
  Comparator<String> ranking(List<String> group) {
    return Comparator.comparingInt((String node) -> neighbors(node, group, Place::zone))
        .thenComparing(node -> !zoned(node))
        .thenComparingInt(node -> neighbors(node, group, Place::host));
  }

  /** The best addition to the group; the first of equally good ones. */
  Optional<String> best(List<String> candidates, List<String> group) {
    Comparator<String> ranking = ranking(group);
    return candidates.stream().reduce((a, b) -> ranking.compare(a, b) <= 0 ? a : b);
  }

  /** Chooses this many of the candidates, starting with the first of the best. */
  public List<String> choose(List<String> candidates, int count) {
    List<String> chosen = new ArrayList<>();
    List<String> rest = new ArrayList<>(candidates);
    while (chosen.size() < count && !rest.isEmpty()) {
      String next = best(rest, chosen).orElseThrow();
      chosen.add(next);
      rest.remove(next);
    }
    return List.copyOf(chosen);
  }

  /**
   * The best candidate that should take the seat of a voter other than the leader.
   *
   * @param voters an odd number of nodes
   */
  Optional<String> improvement(List<String> candidates, List<String> voters, String leader) {
    List<String> better = new ArrayList<>();
    for (String candidate : candidates) {
      if (voters.stream().anyMatch(old -> !old.equals(leader) && beats(candidate, old, voters))
          && harmless(candidate, voters, Place::zone)
          && harmless(candidate, voters, Place::host)) {
        better.add(candidate);
      }
    }
    return best(better, voters);
  }

  /** A node without a zone may be in any, so it never displaces one whose zone is known. */
  private boolean beats(String candidate, String voter, List<String> voters) {
    List<String> others = voters.stream().filter(each -> !each.equals(voter)).toList();
    return (zoned(candidate) || !zoned(voter)) && ranking(others).compare(candidate, voter) < 0;
  }

  /**
   * During a move the group has one more voter, but tolerates no more failures. The candidate must
   * therefore not join a domain that already has as many voters as may fail.
   */
  private boolean harmless(String candidate, List<String> voters, Function<Place, String> domain) {
    return neighbors(candidate, voters, domain) != tolerated(voters);
  }

  /** The voters of a zone whose loss would cost the quorum; empty if there is no such zone. */
  public List<String> criticalZone(List<String> voters) {
    return voters.stream()
        .filter(voter -> neighbors(voter, voters, Place::zone) + 1 > tolerated(voters))
        .findFirst()
        .map(one -> voters.stream().filter(other -> same(one, other, Place::zone)).toList())
        .orElse(List.of());
  }

  private static int tolerated(List<String> voters) {
    return (voters.size() - 1) / 2;
  }

  private boolean zoned(String node) {
    return !places.apply(node).zone().isEmpty();
  }

  private int neighbors(String node, List<String> group, Function<Place, String> domain) {
    int count = 0;
    for (String other : group) {
      count += !other.equals(node) && same(node, other, domain) ? 1 : 0;
    }
    return count;
  }

  private boolean same(String one, String other, Function<Place, String> domain) {
    return domain.apply(places.apply(one)).equals(domain.apply(places.apply(other)));
  }
}
