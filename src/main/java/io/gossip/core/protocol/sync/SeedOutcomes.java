package io.gossip.core.protocol.sync;

import io.gossip.core.protocol.StreamFailure;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.SomeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What each seed resolved to, and how the last attempt to join each address ended. */
@NullMarked
public final class SeedOutcomes {
  /** An outcome that is not conclusive, such as a wrong key, may hide a running cluster. */
  private record Outcome(String text, boolean conclusive) {}

  private static final Outcome SILENT = new Outcome("no response", false);
  private static final Outcome SELF = new Outcome("this peer itself", true);
  private static final Outcome RESPONDED = new Outcome("responded", true);

  /** A name can have thousands of addresses, and each can fail with its own text. */
  private static final int MAX_NAMED = 5;

  /** By seed and address. An attempt that has not ended yet counts as silence. */
  private final Map<String, Map<MemberAddress, Outcome>> outcomes = new HashMap<>();

  private final List<String> seeds;

  public SeedOutcomes(List<String> seeds) {
    this.seeds = seeds;
  }

  boolean awaitsFirstLookup() {
    return outcomes.isEmpty() && !seeds.isEmpty();
  }

  void resolved(String seed, List<MemberAddress> addresses, MemberAddress self) {
    Map<MemberAddress, Outcome> before = outcomes.getOrDefault(seed, Map.of());
    Map<MemberAddress, Outcome> next = new LinkedHashMap<>();
    for (MemberAddress address : addresses) {
      next.put(address, address.samePlace(self) ? SELF : before.getOrDefault(address, SILENT));
    }
    outcomes.put(seed, next);
  }

  /** Whether a seed has addresses, and each has admitted this peer, refused it or is its own. */
  boolean answered(String seed, MemberAddress self) {
    return !unresolved(seed) && unanswered(seed, self).findAny().isEmpty();
  }

  /**
   * Whether more than this number of addresses may hide a member. An unresolved name counts as one.
   *
   * @param known the addresses whose members have been found in another way
   */
  boolean moreUnansweredThan(int number, MemberAddress self, Predicate<MemberAddress> known) {
    long addresses =
        seeds.stream()
            .flatMap(seed -> unanswered(seed, self))
            .filter(known.negate())
            .distinct()
            .limit(number + 1L)
            .count();
    return addresses + seeds.stream().filter(this::unresolved).count() > number;
  }

  /**
   * Whether this peer is a seed, and every other seed refuses connections or has no address. "No
   * route" does not count, because a firewall in front of a running seed answers the same.
   */
  boolean onlyOwnRuns(MemberAddress self) {
    return includes(self)
        && outcomes.keySet().containsAll(seeds)
        && seeds.stream().flatMap(seed -> unanswered(seed, self)).findAny().isEmpty()
        && addresses().noneMatch(this::hasResponded);
  }

  boolean includes(MemberAddress address) {
    return addresses().anyMatch(address::samePlace);
  }

  private boolean unresolved(String seed) {
    return outcomes.getOrDefault(seed, Map.of()).isEmpty();
  }

  /** Whether a seed has no address, or one that is not this peer's own and has not admitted it. */
  public boolean anyMissing(MemberAddress self) {
    Predicate<Outcome> missing = outcome -> !outcome.equals(SELF) && !outcome.equals(RESPONDED);
    return seeds.stream()
        .anyMatch(seed -> unresolved(seed) || matching(seed, self, missing).findAny().isPresent());
  }

  private Stream<MemberAddress> unanswered(String seed, MemberAddress self) {
    return matching(seed, self, outcome -> !outcome.conclusive());
  }

  private Stream<MemberAddress> matching(String seed, MemberAddress self, Predicate<Outcome> test) {
    Map<MemberAddress, Outcome> byAddress = outcomes.getOrDefault(seed, Map.of());
    // A name such as localhost also has an IPv6 address, which a host without IPv6 never reaches.
    Predicate<MemberAddress> ownFamily =
        address -> address.folded().ip().length() == self.folded().ip().length();
    boolean anyOwnFamily = byAddress.keySet().stream().anyMatch(ownFamily);
    return byAddress.entrySet().stream()
        .filter(each -> test.test(each.getValue()))
        .map(Map.Entry::getKey)
        .filter(address -> !anyOwnFamily || ownFamily.test(address));
  }

  /** False after an error such as a wrong key, which every ping would repeat in the seed's log. */
  boolean mayReturn(MemberAddress address) {
    return outcomes.values().stream()
        .map(byAddress -> byAddress.getOrDefault(address, SILENT))
        .allMatch(outcome -> outcome.conclusive() || outcome.equals(SILENT));
  }

  /** Whether this is a seed's address, and may hide a running member. */
  public boolean unanswered(MemberAddress address) {
    return outcomes.values().stream()
        .map(byAddress -> byAddress.getOrDefault(address, RESPONDED))
        .anyMatch(outcome -> !outcome.conclusive());
  }

  boolean hasResponded(MemberAddress address) {
    return outcomes.values().stream().anyMatch(each -> RESPONDED.equals(each.get(address)));
  }

  boolean anyUnresolved() {
    return outcomes.values().stream().anyMatch(Map::isEmpty);
  }

  /** The addresses of all seeds. */
  Stream<MemberAddress> addresses() {
    return outcomes.values().stream().flatMap(byAddress -> byAddress.keySet().stream());
  }

  /** Records a response, with the reason why it did not lead to a join, or an empty string. */
  public void responded(MemberAddress address, String problem) {
    record(address, problem.isEmpty() ? RESPONDED : new Outcome(problem, false));
  }

  /** Records a failed stream, with the transport's explanation or an empty string. */
  public void failed(MemberAddress address, StreamFailure why, String detail) {
    String plain =
        switch (why) {
          case REFUSED -> why.text();
          case TIMEOUT -> SILENT.text();
          case RESET -> "closed the connection; check the port and the label";
        };
    record(address, new Outcome(detail.isEmpty() ? plain : detail, why == StreamFailure.REFUSED));
  }

  private void record(MemberAddress address, Outcome outcome) {
    outcomes.values().forEach(byAddress -> byAddress.replace(address, outcome));
  }

  /** For example {@code a.example:7946 (connection refused)}. */
  public String describe(String seed) {
    Map<String, List<String>> addresses = new LinkedHashMap<>();
    outcomes
        .getOrDefault(seed, Map.of())
        .forEach(
            (address, outcome) ->
                addresses
                    .computeIfAbsent(outcome.text(), first -> new ArrayList<>())
                    .add(address.toString()));
    String text =
        addresses.entrySet().stream()
            .limit(MAX_NAMED)
            .map(
                each ->
                    addresses.size() == 1
                        ? each.getKey()
                        : SomeNames.of(each.getValue(), MAX_NAMED) + ": " + each.getKey())
            .collect(Collectors.joining("; "));
    return seed + " (" + (text.isEmpty() ? "name not resolved" : text) + ")";
  }
}
