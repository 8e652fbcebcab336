package io.gossip.health;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** An immutable sentence in which member names and users' text stay separate from our words. */
public final class Sentence {
  static final Sentence EMPTY = new Sentence(List.of());

  private final List<Part> parts;

  /**
   * One part of a sentence.
   *
   * @param json a string, an array of member names, or an object with a {@code quote}
   */
  private record Part(Object json, String text) {}

  private Sentence(List<Part> parts) {
    this.parts = parts;
  }

  static Sentence of(String words) {
    return EMPTY.words(words);
  }

  static Sentence about(Collection<String> members) {
    return EMPTY.members(members);
  }

  Sentence words(String words) {
    return words.isEmpty() ? this : with(List.of(new Part(words, words)));
  }

  Sentence members(Collection<String> members) {
    List<String> names = List.copyOf(members);
    int last = names.size() - 1;
    String text =
        last < 1
            ? String.join("", names)
            : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    return with(List.of(new Part(new JsonArray(names), text)));
  }

  /** Appends text that a user has chosen. */
  Sentence quote(String text) {
    return with(List.of(new Part(new JsonObject().put("quote", text), text)));
  }

  Sentence then(Sentence rest) {
    return with(rest.parts);
  }

  private Sentence with(List<Part> more) {
    List<Part> all = new ArrayList<>(parts);
    all.addAll(more);
    return new Sentence(all);
  }

  JsonObject toJson() {
    return new JsonObject()
        .put("text", toString())
        .put("parts", new JsonArray(parts.stream().map(Part::json).toList()));
  }

  /** The plain text. */
  @Override
  public String toString() {
    return parts.stream().map(Part::text).collect(Collectors.joining());
  }
}
