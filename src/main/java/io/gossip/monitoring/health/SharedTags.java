package io.gossip.monitoring.health;

import io.gossip.member.Member;
import io.gossip.member.MemberState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds a tag that distinguishes the affected members from the rest, which hints at the cause. */
final class SharedTags {
  /** Tags that name a failure domain, most specific convention first. */
  static final List<String> PLACES = List.of("zone", "az", "rack", "dc", "datacenter", "region");

  private SharedTags() {}

  /** The first of the {@link #PLACES} that the member names, with its value. */
  static Optional<Map.Entry<String, String>> place(Member member) {
    return PLACES.stream()
        .map(key -> Map.entry(key, member.tags().getOrDefault(key, "")))
        .filter(tag -> !tag.getValue().isEmpty())
        .findFirst();
  }

  /** One sentence, or empty if the members have nothing distinctive in common. */
  static Sentence describe(List<Member> affected, Collection<Member> all) {
    if (affected.size() < 2) {
      return Sentence.EMPTY;
    }
    Set<String> names = affected.stream().map(Member::name).collect(Collectors.toSet());
    List<Member> others =
        all.stream()
            .filter(member -> member.state() != MemberState.LEFT && !names.contains(member.name()))
            .toList();
    Sentence partial = Sentence.EMPTY;
    for (String key : keysOfAll(affected)) {
      Set<String> values = new TreeSet<>();
      affected.forEach(member -> values.add(member.tags().getOrDefault(key, "")));
      long spared =
          others.stream()
              .filter(member -> values.contains(member.tags().getOrDefault(key, "")))
              .count();
      if (spared == 0 && !others.isEmpty() && 2 * values.size() <= affected.size()) {
        return about("This includes every member with ", key, values);
      }
      boolean minority = 2 * (affected.size() + spared) <= affected.size() + others.size();
      if (partial.isEmpty() && values.size() == 1 && minority) {
        partial = about("All of them have ", key, values);
      }
    }
    return partial;
  }

  private static List<String> keysOfAll(List<Member> members) {
    return members.get(0).tags().keySet().stream()
        .filter(key -> !key.isEmpty())
        .filter(
            key ->
                members.stream().noneMatch(member -> member.tags().getOrDefault(key, "").isEmpty()))
        .sorted(Comparator.comparingInt(SharedTags::rank))
        .toList();
  }

  private static int rank(String key) {
    return PLACES.contains(key)
        ? PLACES.indexOf(key)
        : PLACES.size() + (key.equals("role") ? 0 : 1);
  }

  private static Sentence about(String start, String key, Set<String> values) {
    String text = "the same " + key + Words.choose(values.size(), " tag", " tags");
    return Sentence.of(start).tag(text, key, String.join(" or ", values)).words(".");
  }
}
