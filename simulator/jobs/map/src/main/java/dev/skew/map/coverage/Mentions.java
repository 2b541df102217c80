package dev.skew.map.coverage;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names of components in label values, annotations and names of alerts. */
final class Mentions {
  private static final String PUNCTUATION = "[^A-Za-z0-9]+";

  /** Splits {@code PaymentsDown}. */
  private static final String BEFORE_CAPITALIZED_WORD = "(?<=[a-z0-9])(?=[A-Z][a-z])";

  /** Splits {@code OrdersAPI}, but not {@code MySQL}, whose first part is too short. */
  private static final String BEFORE_ACRONYM = "(?<=[a-z]{2}[a-z0-9])(?=[A-Z])";

  private static final Pattern WORD_BREAK =
      Pattern.compile(String.join("|", PUNCTUATION, BEFORE_CAPITALIZED_WORD, BEFORE_ACRONYM));

  private static final int MAX_WORDS_IN_NAME = 8;

  private Mentions() {}

  /**
   * The names that a text contains as whole words. The longest name wins, so {@code OrdersDbDown}
   * mentions {@code orders-db} and not {@code orders}.
   *
   * @param names the names, in lower case, with hyphens between their words
   */
  static Set<String> in(String text, Set<String> names) {
    List<String> words =
        Stream.of(WORD_BREAK.split(text, -1)).map(word -> word.toLowerCase(Locale.ROOT)).toList();
    Set<String> found = new TreeSet<>();
    int position = 0;
    while (position < words.size()) {
      List<String> name = longestNameAt(words, position, names);
      if (name.isEmpty()) {
        position++;
      } else {
        found.add(String.join("-", name));
        position += name.size();
      }
    }
    return found;
  }

  private static List<String> longestNameAt(List<String> words, int start, Set<String> names) {
    for (int end = Math.min(words.size(), start + MAX_WORDS_IN_NAME); end > start; end--) {
      List<String> candidate = words.subList(start, end);
      if (names.contains(String.join("-", candidate))) {
        return candidate;
      }
    }
    return List.of();
  }
}
