package io.gossip.config.input;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests a known word for a misspelled one. */
public final class DidYouMean {
  /** A shorter common prefix would match too many words. */
  private static final int LEAST_COMMON = 3;

  private DidYouMean() {}

  /** Returns {@code "; did you mean X?"}, or an empty string if no known word is similar. */
  public static String hint(String word, Collection<String> known) {
    return best(word, known).map(meant -> "; did you mean " + meant + "?").orElse("");
  }

  /** The known word that is most similar to this one, if any is similar enough. */
  public static Optional<String> best(String word, Collection<String> known) {
    String plain = plain(word);
    return known.stream()
        .filter(each -> like(plain, plain(each)))
        .min(
            Comparator.comparingInt((String each) -> rank(plain, plain(each)))
                .thenComparingInt(each -> distance(plain, plain(each)))
                .thenComparing(Comparator.naturalOrder()));
  }

  /**
   * A shortened or extended word is less likely than one typing error, but more likely than two.
   */
  private static int rank(String word, String known) {
    if (distance(word, known) <= 1) {
      return 0;
    }
    return known.startsWith(word) || word.startsWith(known) ? 1 : 2;
  }

  /** Ignores letter case and word separators. */
  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
  }

  private static boolean like(String word, String known) {
    int shorter = Math.min(word.length(), known.length());
    boolean begins = word.startsWith(known) || known.startsWith(word);
    return (begins && shorter >= LEAST_COMMON)
        || distance(word, known) <= Math.min(3, (Math.max(word.length(), known.length()) + 1) / 3);
  }

  /**
   * The number of insertions, deletions, substitutions and transpositions (optimal string
   * alignment).
   */
  private static int distance(String a, String b) {
    int[][] cost = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          cost[i][j] = i + j;
          continue;
        }
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        int least = Math.min(cost[i - 1][j], cost[i][j - 1]) + 1;
        least = Math.min(least, cost[i - 1][j - 1] + change);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          least = Math.min(least, cost[i - 2][j - 2] + 1);
        }
        cost[i][j] = least;
      }
    }
    return cost[a.length()][b.length()];
  }
}
