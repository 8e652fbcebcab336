package io.gossip.core.crdt;

import io.gossip.member.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * A register in which the last write wins. A part has one write, and a merge the latest of each
 * writer, so that concurrent writes that lost can be listed.
 *
 * @param writes by writer
 */
public record LastWriteRegister(Map<String, Write> writes) implements Part<LastWriteRegister> {
  public static final LastWriteRegister EMPTY = new LastWriteRegister(Map.of());

  private static final String NULL = "null";

  /**
   * One write.
   *
   * @param json the value
   * @param seen the latest timestamp of each peer that the writer had seen
   */
  public record Write(String json, Stamp time, Map<String, Stamp> seen) {
    private boolean saw(Write other) {
      return seen.getOrDefault(other.time.peer(), Stamp.NEVER).compareTo(other.time) >= 0;
    }
  }

  private static LastWriteRegister of(Write write) {
    return new LastWriteRegister(Map.of(write.time().peer(), write));
  }

  /** Returns this register after a peer has written a JSON value. */
  public LastWriteRegister set(String peer, String json, long now) {
    Map<String, Stamp> seen = new TreeMap<>();
    writes.forEach((writer, write) -> seen.put(writer, write.time()));
    return merge(of(new Write(json, time().next(now, peer), seen)));
  }

  @Override
  public LastWriteRegister merge(LastWriteRegister other) {
    Map<String, Write> merged = new TreeMap<>(writes);
    other.writes.forEach(
        (peer, write) ->
            merged.merge(peer, write, (a, b) -> a.time().compareTo(b.time()) >= 0 ? a : b));
    return new LastWriteRegister(merged);
  }

  public Optional<Write> winner() {
    return writes.values().stream().max(Comparator.comparing(Write::time));
  }

  /** Returns the writes that were concurrent with the winner and lost, newest first. */
  public List<Write> losers() {
    return winner().map(this::concurrentWith).orElse(List.of());
  }

  private List<Write> concurrentWith(Write winner) {
    return writes.values().stream()
        .filter(write -> !write.equals(winner) && !winner.saw(write))
        .sorted(Comparator.comparing(Write::time).reversed())
        .toList();
  }

  private Stamp time() {
    return winner().map(Write::time).orElse(Stamp.NEVER);
  }

  @Override
  public boolean covers(LastWriteRegister other) {
    return time().compareTo(other.time()) >= 0;
  }

  @Override
  public boolean conflictsWith(LastWriteRegister merged) {
    return winner().filter(merged.losers()::contains).isPresent();
  }

  @Override
  public boolean deleted() {
    return winner().map(Write::json).orElse(NULL).equals(NULL);
  }

  @Override
  public LastWriteRegister delete(String peer, long now) {
    return set(peer, NULL, now);
  }

  @Override
  public long latestMillis() {
    return time().millis();
  }

  @Override
  public LastWriteRegister compacted() {
    return winner().map(LastWriteRegister::of).orElse(EMPTY);
  }

  /** A copy names its writer. */
  @Override
  public Bytes encode(String owner) {
    Write write = winner().orElseThrow();
    StringJoiner seen = new StringJoiner(",", "{", "}");
    write.seen().forEach((peer, time) -> seen.add(RawJson.quote(peer) + ":{" + fields(time) + "}"));
    String writer = write.time().peer();
    return Bytes.ofText(
        ("{" + fields(write.time()) + ",\"value\":" + write.json() + ",\"seen\":" + seen)
            + (writer.equals(owner) ? "}" : ",\"writer\":" + RawJson.quote(writer) + "}"));
  }

  private static String fields(Stamp time) {
    return "\"millis\":" + time.millis() + ",\"counter\":" + time.counter();
  }

  static LastWriteRegister decode(String owner, RawJson json) {
    Map<String, RawJson> fields = json.fields();
    RawJson writer = fields.get("writer");
    Stamp time = stamp(writer == null ? owner : writer.string(), fields);
    Map<String, Stamp> seen = new TreeMap<>();
    RawJson.required(fields, "seen")
        .fields()
        .forEach((peer, earlier) -> seen.put(peer, stamp(peer, earlier.fields())));
    if (seen.values().stream().anyMatch(earlier -> earlier.compareTo(time) >= 0)) {
      throw new IllegalArgumentException("a write must be later than those it has seen");
    }
    return of(new Write(fields.getOrDefault("value", new RawJson(NULL)).text(), time, seen));
  }

  private static Stamp stamp(String peer, Map<String, RawJson> fields) {
    long millis = RawJson.required(fields, "millis").number();
    Stamp stamp = new Stamp(millis, RawJson.required(fields, "counter").number(), peer);
    if (!stamp.wellFormed()) {
      throw new IllegalArgumentException("malformed timestamp: " + stamp);
    }
    return stamp;
  }
}
