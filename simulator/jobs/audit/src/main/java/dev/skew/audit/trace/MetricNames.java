package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Spellings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the metric that a wrong name probably means. */
final class MetricNames {
  /** These give a unit or a type, and so say little about what is measured. */
  private static final List<String> SUFFIXES = List.of("total", "bytes", "seconds", "count");

  private static final double MIN_SIMILARITY = 0.6;

  private MetricNames() {}

  /** The name with most of the same words. Of several, the one that has fewest other letters. */
  static Optional<String> nearest(String metric, List<String> names) {
    return names.stream()
        .filter(name -> similarity(metric, name) >= MIN_SIMILARITY)
        .min(
            Comparator.<String>comparingDouble(name -> -similarity(metric, name))
                .thenComparingInt(name -> Math.abs(name.length() - metric.length())));
  }

  /** The share of the words that have a counterpart in the other name. */
  private static double similarity(String first, String second) {
    List<String> one = wordsOf(first);
    List<String> other = wordsOf(second);
    return (countShared(one, other) + countShared(other, one))
        / Math.max(1.0, one.size() + other.size());
  }

  private static long countShared(List<String> words, List<String> others) {
    return words.stream()
        .filter(word -> others.stream().anyMatch(each -> areAlike(word, each)))
        .count();
  }

  /** One word can be short for the other, as {@code avail} is for {@code available}. */
  private static boolean areAlike(String one, String other) {
    return one.equals(other)
        || Spellings.isMisspelling(one, other)
        || (Math.min(one.length(), other.length()) > 2
            && (one.startsWith(other) || other.startsWith(one)));
  }

  /** All metrics of an exporter have the same first word. */
  private static List<String> wordsOf(String name) {
    return Stream.of(name.split("_", -1))
        .skip(1)
        .filter(word -> !SUFFIXES.contains(word))
        .distinct()
        .toList();
  }
}
