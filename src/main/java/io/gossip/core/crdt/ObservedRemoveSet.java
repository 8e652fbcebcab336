package io.gossip.core.crdt;

import io.gossip.member.Bytes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A set in which a remove undoes the adds that its author has seen, so that a concurrent add
 * survives. It needs no tombstones (Bieniusa et al. 2012): a known add that is missing was removed.
 */
public final class ObservedRemoveSet implements Part<ObservedRemoveSet> {
  public static final ObservedRemoveSet EMPTY =
      new ObservedRemoveSet(Map.of(), Map.of(), 0, Set.of());

  /** Counters of writers without an element are dropped above this number. */
  private static final int MAX_WRITERS = 256;

  /** Those that have {@linkplain #SETTLED_MILLIS settled} are dropped above this number. */
  private static final int MAX_SETTLED_WRITERS = 16;

  /** An add that is this much older than the latest one is assumed to have reached every member. */
  private static final long SETTLED_MILLIS = 24 * 3_600_000L;

  /** One add. Its counter is the writer's time, or higher. */
  private record Dot(String writer, long counter) implements Comparable<Dot> {
    private static final Comparator<Dot> ORDER =
        Comparator.comparing(Dot::writer).thenComparingLong(Dot::counter);

    @Override
    public int compareTo(Dot other) {
      return ORDER.compare(this, other);
    }
  }

  private final Map<String, Set<Dot>> elements;

  /** The counter up to which each writer's adds are known. */
  private final Map<String, Long> known;

  /**
   * The adds of all writers are known up to this counter. It stands in for dropped counters, so
   * that a member that returns with an old store does not bring removed elements back.
   */
  private final long floor;

  /** The writers with a dot in any of the merged parts, even if the merge has removed it. */
  private final Set<String> mentioned;

  private ObservedRemoveSet(
      Map<String, Set<Dot>> elements, Map<String, Long> known, long floor, Set<String> mentioned) {
    this.elements = elements;
    this.known = known;
    this.floor = floor;
    this.mentioned = mentioned;
  }

  public Set<String> elements() {
    return new TreeSet<>(elements.keySet());
  }

  /**
   * Returns this set with an element.
   *
   * @param run the ID of the writer's run. Under a member's name, the add would claim to know, and
   *     thus remove, the adds of its earlier runs
   */
  public ObservedRemoveSet add(String run, String element, long now) {
    long counter = Math.max(knownOf(run) + 1, now);
    Map<String, Set<Dot>> more = new TreeMap<>(elements);
    more.put(element, Set.of(new Dot(run, counter)));
    Map<String, Long> knows = new TreeMap<>(known);
    knows.put(run, counter);
    return new ObservedRemoveSet(more, knows, floor, mentionedAnd(Set.of(run)));
  }

  public ObservedRemoveSet remove(String element) {
    Map<String, Set<Dot>> less = new TreeMap<>(elements);
    less.remove(element);
    return new ObservedRemoveSet(less, known, floor, mentioned);
  }

  /** A dot stays if both sets have it, or if one has it and the other never knew it. */
  @Override
  public ObservedRemoveSet merge(ObservedRemoveSet other) {
    Map<String, Set<Dot>> merged = new TreeMap<>();
    addSurvivors(other, merged);
    other.addSurvivors(this, merged);
    Map<String, Long> knows = new TreeMap<>(known);
    other.known.forEach((writer, counter) -> knows.merge(writer, counter, Math::max));
    return new ObservedRemoveSet(
        merged, knows, Math.max(floor, other.floor), mentionedAnd(other.mentioned));
  }

  private void addSurvivors(ObservedRemoveSet other, Map<String, Set<Dot>> merged) {
    elements.forEach(
        (element, dots) -> {
          for (Dot dot : dots) {
            if (other.has(element, dot) || !other.knew(dot)) {
              merged.computeIfAbsent(element, _ -> new TreeSet<>()).add(dot);
            }
          }
        });
  }

  private Set<String> mentionedAnd(Set<String> more) {
    Set<String> both = new HashSet<>(mentioned);
    both.addAll(more);
    return both;
  }

  @Override
  public boolean covers(ObservedRemoveSet other) {
    return floor >= other.floor
        && other.known.entrySet().stream()
            .allMatch(counter -> knownOf(counter.getKey()) >= counter.getValue())
        && elements.entrySet().stream()
            .allMatch(
                each ->
                    each.getValue().stream()
                        .allMatch(dot -> other.has(each.getKey(), dot) || !other.knew(dot)));
  }

  @Override
  public boolean conflictsWith(ObservedRemoveSet merged) {
    return false;
  }

  @Override
  public boolean deleted() {
    return elements.isEmpty();
  }

  @Override
  public ObservedRemoveSet delete(String peer, long now) {
    return new ObservedRemoveSet(Map.of(), known, floor, mentioned);
  }

  @Override
  public long latestMillis() {
    return known.values().stream().reduce(floor, Math::max);
  }

  /** Drops the oldest counters that no part needs. Each deployment would otherwise add some. */
  @Override
  public ObservedRemoveSet compacted() {
    long settled = latestMillis() - SETTLED_MILLIS;
    List<Map.Entry<String, Long>> idle =
        known.entrySet().stream()
            .filter(counter -> !mentioned.contains(counter.getKey()))
            .sorted(Map.Entry.comparingByValue())
            .toList();
    Map<String, Long> knows = new TreeMap<>(known);
    long raised = floor;
    for (Map.Entry<String, Long> counter : idle) {
      boolean old = counter.getValue() <= settled;
      if (knows.size() > (old ? MAX_SETTLED_WRITERS : MAX_WRITERS)) {
        knows.remove(counter.getKey());
        raised = Math.max(raised, Math.min(counter.getValue(), settled));
      }
    }
    return new ObservedRemoveSet(elements, knows, raised, mentioned);
  }

  private boolean has(String element, Dot dot) {
    return elements.getOrDefault(element, Set.of()).contains(dot);
  }

  private boolean knew(Dot dot) {
    return knownOf(dot.writer()) >= dot.counter();
  }

  private long knownOf(String writer) {
    return Math.max(floor, known.getOrDefault(writer, 0L));
  }

  @Override
  public Bytes encode(String owner) {
    return Bytes.ofText(compacted().toString());
  }

  static ObservedRemoveSet decode(RawJson json) {
    Map<String, RawJson> fields = json.fields();
    Map<String, Long> known = new TreeMap<>();
    RawJson.required(fields, "known")
        .fields()
        .forEach((writer, counter) -> known.put(writer, counter(counter)));
    Map<String, Set<Dot>> elements = new TreeMap<>();
    Set<String> mentioned = new HashSet<>();
    for (var element : RawJson.required(fields, "elements").fields().entrySet()) {
      for (RawJson add : element.getValue().items()) {
        Dot dot = dot(add.items(), known);
        elements.computeIfAbsent(element.getKey(), _ -> new TreeSet<>()).add(dot);
        mentioned.add(dot.writer());
      }
    }
    RawJson floor = fields.get("floor");
    return new ObservedRemoveSet(elements, known, floor == null ? 0 : counter(floor), mentioned);
  }

  private static Dot dot(List<RawJson> pair, Map<String, Long> known) {
    if (pair.size() < 2) {
      throw new IllegalArgumentException("an add must have a writer and a counter");
    }
    Dot dot = new Dot(pair.get(0).string(), pair.get(1).number());
    if (known.getOrDefault(dot.writer(), 0L) < dot.counter()) {
      throw new IllegalArgumentException("a set must know its own adds");
    }
    return dot;
  }

  private static long counter(RawJson json) {
    if (json.number() < 0) {
      throw new IllegalArgumentException("a counter must not be negative");
    }
    return json.number();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ObservedRemoveSet set
        && elements.equals(set.elements)
        && known.equals(set.known)
        && floor == set.floor;
  }

  @Override
  public int hashCode() {
    return Objects.hash(elements, known, floor);
  }

  /** Returns the JSON of this set. */
  @Override
  public String toString() {
    StringJoiner sets = new StringJoiner(",", "{\"elements\":{", "}");
    elements.forEach(
        (element, dots) -> {
          StringJoiner adds = new StringJoiner(",", RawJson.quote(element) + ":[", "]");
          dots.forEach(
              dot -> adds.add("[" + RawJson.quote(dot.writer()) + "," + dot.counter() + "]"));
          sets.add(adds.toString());
        });
    StringJoiner counters = new StringJoiner(",", ",\"known\":{", "}");
    known.forEach((writer, counter) -> counters.add(RawJson.quote(writer) + ":" + counter));
    return sets + counters.toString() + (floor == 0 ? "}" : ",\"floor\":" + floor + "}");
  }
}
