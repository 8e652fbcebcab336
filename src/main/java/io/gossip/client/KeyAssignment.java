package io.gossip.client;

import io.gossip.config.input.OptionRule;
import io.gossip.member.Member;
import io.gossip.services.keyed.RendezvousHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * An immutable assignment of keys to a fixed set of members, by weighted rendezvous hashing. It
 * depends only on the members' names, weights and zones, and is the same in every process and
 * version. A lookup takes time proportional to the number of members.
 *
 * @see KeyOwnership
 */
public final class KeyAssignment {
  static final String WEIGHT_RULE =
      "be a non-negative decimal number with at most 6 digits on each side of the point";

  private static final Pattern WEIGHT = Pattern.compile("[0-9]{1,6}(\\.[0-9]{1,6})?");

  /** Members with a positive weight, sorted by weight and then by name. */
  private final List<Candidate> candidates;

  private final Map<String, String> invalidWeights;
  private final long[] nameHashes;
  private final int[] zoneIndexes;

  /** The exclusive end of each run of candidates with the same weight. */
  private final int[] weightRunEnds;

  private record Candidate(Member member, double weight, String zone) {
    boolean equivalentTo(Candidate other) {
      return member.name().equals(other.member.name())
          && weight == other.weight
          && zone.equals(other.zone);
    }
  }

  private KeyAssignment(List<Candidate> candidates, Map<String, String> invalidWeights) {
    this.candidates = candidates;
    this.invalidWeights = Collections.unmodifiableMap(invalidWeights);
    nameHashes =
        candidates.stream().mapToLong(each -> RendezvousHash.of(each.member.name())).toArray();
    Map<String, Integer> zones = new HashMap<>();
    candidates.forEach(each -> zones.putIfAbsent(each.zone, zones.size()));
    zoneIndexes = candidates.stream().map(Candidate::zone).mapToInt(zones::get).toArray();
    weightRunEnds =
        IntStream.rangeClosed(1, candidates.size())
            .filter(
                end ->
                    end == candidates.size()
                        || candidates.get(end).weight != candidates.get(end - 1).weight)
            .toArray();
  }

  /**
   * Assigns keys to the given members, regardless of their order and state.
   *
   * @throws IllegalArgumentException if two members have the same name
   */
  public static KeyAssignment of(Collection<Member> members, OwnershipOptions options) {
    Objects.requireNonNull(members, "members must not be null");
    Objects.requireNonNull(options, "options must not be null");
    String weightTag = options.getWeightTag();
    List<Candidate> candidates = new ArrayList<>();
    Map<String, String> invalidWeights = new TreeMap<>();
    Set<String> names = new HashSet<>();
    for (Member member : members) {
      if (!names.add(member.name())) {
        throw new IllegalArgumentException(
            "members must have unique names, but " + member.name() + " is listed twice");
      }
      String text = weightTag == null ? null : member.tags().get(weightTag);
      double weight = 1;
      if (text != null && WEIGHT.matcher(text).matches()) {
        weight = Double.parseDouble(text);
      } else if (text != null) {
        invalidWeights.put(member.name(), text);
      }
      if (weight > 0) {
        String zone = member.tags().getOrDefault(options.getZoneTag(), "");
        candidates.add(new Candidate(member, weight, zone));
      }
    }
    candidates.sort(
        Comparator.comparingDouble(Candidate::weight).thenComparing(each -> each.member.name()));
    return new KeyAssignment(candidates, invalidWeights);
  }

  /** Returns the owner of a key, or empty if no member has a positive weight. */
  public Optional<Member> owner(String key) {
    long keyHash = hash(key);
    int owner = -1;
    long ownerDraw = -1;
    double ownerScore = -1;
    int index = 0;
    // Among equal weights the highest draw has the highest score, so each run needs one logarithm.
    for (int end : weightRunEnds) {
      int best = index;
      long bestDraw = -1;
      for (; index < end; index++) {
        long draw = RendezvousHash.draw(keyHash, nameHashes[index]);
        if (draw > bestDraw) {
          best = index;
          bestDraw = draw;
        }
      }
      double score = score(best, bestDraw);
      if (outranks(score, bestDraw, ownerScore, ownerDraw)) {
        owner = best;
        ownerDraw = bestDraw;
        ownerScore = score;
      }
    }
    return owner < 0 ? Optional.empty() : Optional.of(candidates.get(owner).member);
  }

  /**
   * Returns the first owners of a key, for example to place replicas. The list starts with {@link
   * #owner}, and uses every zone once before it uses any zone again. It is shorter than {@code
   * count} if there are not enough members. A larger count only appends to the list.
   *
   * @param count the number of owners, at least 1
   */
  public List<Member> owners(String key, int count) {
    if (count < 1) {
      throw OptionRule.broken("count", "be at least 1", count);
    }
    long keyHash = hash(key);
    int size = candidates.size();
    long[] draws = new long[size];
    double[] scores = new double[size];
    for (int i = 0; i < size; i++) {
      draws[i] = RendezvousHash.draw(keyHash, nameHashes[i]);
      scores[i] = score(i, draws[i]);
    }
    boolean[] chosen = new boolean[size];
    int[] zoneUses = new int[size];
    List<Member> owners = new ArrayList<>();
    while (owners.size() < Math.min(count, size)) {
      int best = -1;
      int bestUses = Integer.MAX_VALUE;
      for (int i = 0; i < size; i++) {
        int uses = zoneUses[zoneIndexes[i]];
        if (chosen[i] || uses > bestUses) {
          continue;
        }
        if (uses < bestUses || outranks(scores[i], draws[i], scores[best], draws[best])) {
          best = i;
          bestUses = uses;
        }
      }
      chosen[best] = true;
      zoneUses[zoneIndexes[best]]++;
      owners.add(candidates.get(best).member);
    }
    return List.copyOf(owners);
  }

  /** Returns whether this peer is the owner of a key. */
  public boolean isSelfOwner(String key) {
    return owner(key).map(Member::self).orElse(false);
  }

  /**
   * Returns the invalid values of the weight tag, by member name. These members have weight 1. A
   * valid weight is a non-negative decimal number with at most six digits on each side of the
   * point.
   */
  public Map<String, String> invalidWeights() {
    return invalidWeights;
  }

  /** Returns whether both assignments have the same member names, weights and zones. */
  boolean equivalentTo(KeyAssignment other) {
    return candidates.size() == other.candidates.size()
        && IntStream.range(0, candidates.size())
            .allMatch(i -> candidates.get(i).equivalentTo(other.candidates.get(i)));
  }

  /** If all weights are equal, the draws alone determine the order. */
  private double score(int candidate, long draw) {
    return weightRunEnds.length == 1
        ? 0
        : RendezvousHash.score(draw, candidates.get(candidate).weight);
  }

  private static boolean outranks(double score, long draw, double otherScore, long otherDraw) {
    return score > otherScore || (score == otherScore && draw > otherDraw);
  }

  private static long hash(String key) {
    return RendezvousHash.of(Objects.requireNonNull(key, "key must not be null"));
  }
}
