package dev.skew.kernel.text;

import java.util.Collection;
import java.util.Optional;

/** Suggests the closest known word for an unknown one. */
public final class Suggestions {

  /** The number of keys in the largest section of a scenario. */
  private static final int MAX_LISTED = 33;

  private Suggestions() {}

  /** Returns {@code ; did you mean etcd-1?}, or the known words if none is close, or "". */
  public static String hint(String word, Collection<String> known) {
    Optional<String> nearest = closest(word, known);
    if (nearest.isPresent()) {
      return "; did you mean " + nearest.get() + "?";
    }
    return listing(known).map(words -> "; expected one of " + words).orElse("");
  }

  /** The known words, separated by commas, if they are few enough to show. */
  public static Optional<String> listing(Collection<String> known) {
    return known.size() <= MAX_LISTED && !known.isEmpty()
        ? Optional.of(String.join(", ", known.stream().distinct().toList()))
        : Optional.empty();
  }

  /** Returns the word with the smallest edit distance, if that is small enough to be a typo. */
  public static Optional<String> closest(String word, Collection<String> known) {
    String best = null;
    // Allows one edit in a word of two letters, and four in a word of twelve.
    int bestDistance = (word.length() <= 3 ? 1 : Math.max(2, word.length() / 3)) + 1;
    for (String candidate : known) {
      int distance = distance(word, candidate, bestDistance);
      if (distance < bestDistance) {
        best = candidate;
        bestDistance = distance;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Levenshtein distance with a transposition as one edit; may stop early at {@code limit}. */
  private static int distance(String a, String b, int limit) {
    if (Math.abs(a.length() - b.length()) >= limit || a.length() > 200) {
      return limit;
    }
    int[][] cost = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        cost[i][j] = i == 0 || j == 0 ? i + j : cell(cost, a, b, i, j);
      }
    }
    return cost[a.length()][b.length()];
  }

  private static int cell(int[][] cost, String a, String b, int i, int j) {
    boolean same = a.charAt(i - 1) == b.charAt(j - 1);
    int min = Math.min(cost[i - 1][j] + 1, cost[i][j - 1] + 1);
    min = Math.min(min, cost[i - 1][j - 1] + (same ? 0 : 1));
    boolean swapped =
        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
    return swapped ? Math.min(min, cost[i - 2][j - 2] + 1) : min;
  }
}
