package io.gossip.member.internal;

import java.util.Collection;
import java.util.List;

/** Abbreviates a list of names: {@code a, b and 3 more}. */
public final class SomeNames {
  private SomeNames() {}

  /** Returns all names: {@code a, b and c}. */
  public static String all(List<String> names) {
    return names.size() < 2
        ? String.join("", names)
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }

  /** Returns the first names, and the number of remaining ones. */
  public static String of(Collection<String> names, int most) {
    int more = names.size() - most;
    String first = String.join(", ", names.stream().limit(most).toList());
    return more > 0 ? first + " and " + more + " more" : first;
  }
}
