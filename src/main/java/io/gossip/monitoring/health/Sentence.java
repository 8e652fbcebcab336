package io.gossip.monitoring.health;

import io.gossip.member.internal.SomeNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An immutable sentence in which member names and users' text stay separate from the generated
 * text. Tag values may be secret, so they are never part of its text.
 */
public final class Sentence {
  static final Sentence EMPTY = new Sentence(List.of());

  private final List<Part> parts;

  /**
   * One part of a sentence.
   *
   * @param json a string, an array of member names, or an object with a {@code quote}
   * @param tags the tags that the text refers to, with their values
   */
  private record Part(Object json, String text, Map<String, String> tags) {
    Part(Object json, String text) {
      this(json, text, Map.of());
    }
  }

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
    return with(List.of(new Part(new JsonArray(names), SomeNames.all(names))));
  }

  /** Appends text that a user has chosen. */
  Sentence quote(String text) {
    return with(List.of(new Part(new JsonObject().put("quote", text), text)));
  }

  /**
   * Appends a reference to a tag. The value goes into a field named {@code tags}, where support
   * bundles mask it and the dashboard finds it.
   *
   * @param text how the plain text refers to the tag
   */
  Sentence tag(String text, String key, String value) {
    JsonObject json =
        new JsonObject().put("quote", text).put("tags", new JsonObject().put(key, value));
    return with(List.of(new Part(json, text, Map.of(key, value))));
  }

  /** The tags that the sentence refers to. */
  Map<String, String> tags() {
    Map<String, String> tags = new TreeMap<>();
    parts.forEach(part -> tags.putAll(part.tags()));
    return tags;
  }

  boolean isEmpty() {
    return parts.isEmpty();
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
