package dev.skew.rehearse.adopt;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds names that are probably misspelled, which must not be adopted. */
final class Spelling {
  /** Shorter words, such as those of zones and shards, often differ in one letter. */
  private static final int MIN_WORD = 4;

  /** A name that more alerts use is no slip. */
  private static final int MAX_USES = 2;

  /** How many alerts use each name, by file and then by the length of the name. */
  private final Map<List<Object>, Map<String, Integer>> uses = new HashMap<>(); // never iterated

  /**
   * Counts a use.
   *
   * @param label the one whose value the name is
   */
  void add(String file, String label, String name) {
    uses.computeIfAbsent(List.of(file, label, name.length()), key -> new TreeMap<>())
        .merge(name, 1, Integer::sum);
  }

  /** A nearly equal name that the same file uses at least as often. */
  Optional<String> rival(String file, String label, String name) {
    int own = named(file, label, name.length()).getOrDefault(name, 0);
    return IntStream.rangeClosed(name.length() - 1, name.length() + 1)
        .mapToObj(length -> named(file, label, length))
        .flatMap(each -> each.entrySet().stream())
        .filter(each -> own <= MAX_USES && each.getValue() >= own && isTypo(name, each.getKey()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private Map<String, Integer> named(String file, String label, int length) {
    return uses.getOrDefault(List.of(file, label, length), Map.of());
  }

  /** Whether one letter of a word is missing, added, replaced or swapped with the next. */
  static boolean isTypo(String one, String other) {
    if (Math.abs(one.length() - other.length()) > 1
        || one.replace("https", "http").equals(other.replace("https", "http"))) {
      return false;
    }
    int start = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    int end = 0;
    while (end < Math.min(one.length(), other.length()) - start
        && one.charAt(one.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
      end++;
    }
    String mine = one.substring(start, one.length() - end);
    String theirs = other.substring(start, other.length() - end);
    boolean isSwap = mine.length() == 2 && theirs.equals("" + mine.charAt(1) + mine.charAt(0));
    return (isSwap || Math.max(mine.length(), theirs.length()) == 1)
        && (mine + theirs).chars().allMatch(Character::isLetter)
        && wordAt(one.length() > other.length() ? one : other, start) >= MIN_WORD;
  }

  private static int wordAt(String name, int index) {
    int from = index;
    int to = index;
    while (from > 0 && Character.isLetter(name.charAt(from - 1))) {
      from--;
    }
    while (to < name.length() && Character.isLetter(name.charAt(to))) {
      to++;
    }
    return to - from;
  }
}
