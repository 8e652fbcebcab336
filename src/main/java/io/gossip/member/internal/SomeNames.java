package io.gossip.member.internal;

import java.util.Collection;

/** Abbreviates a list of names: {@code a, b and 3 more}. */
public final class SomeNames {
  private SomeNames() {}

  /** Returns the first names, and the number of remaining ones. */
  public static String of(Collection<String> names, int most) {
    int more = names.size() - most;
    String first = String.join(", ", names.stream().limit(most).toList());
    return more > 0 ? first + " and " + more + " more" : first;
  }
}
