package io.gossip.cli.top;

import io.gossip.member.internal.Printable;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Shortens member names to a column's width, and keeps the part that distinguishes them. */
final class NameColumn {
  private static final int KEPT = 7;

  /** The characters kept from the first difference on: the random part of a pod name. */
  private static final int AHEAD = 5;

  private final NavigableSet<String> names = new TreeSet<>();
  private final int width;

  NameColumn(List<String> all, int width) {
    all.forEach(name -> names.add(Printable.of(name)));
    this.width = width;
  }

  String cell(String member) {
    String name = Printable.of(member);
    if (name.length() <= width) {
      return name + " ".repeat(width - name.length());
    }
    int differs = Math.max(shared(name, names.lower(name)), shared(name, names.higher(name)));
    int limit = Math.min(name.length(), differs + Math.min(AHEAD, width - 2));
    int to = Math.min(limit, differs + 1);
    while (to < limit && Character.isLetterOrDigit(name.charAt(to))) {
      to++;
    }
    if (to < width) {
      return name.substring(0, width - 1) + "~";
    }
    String end =
        "~" + name.substring(to - Math.min(KEPT, width - 2), to) + (to < name.length() ? "~" : "");
    return name.substring(0, width - end.length()) + end;
  }

  private static int shared(String name, @Nullable String other) {
    return other == null ? 0 : Arrays.mismatch(name.toCharArray(), other.toCharArray());
  }
}
