package dev.skew.conformance.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.conformance.application.Outcome.Firing;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The pairs of a fault and an alert in which either side fires. */
record Comparison(List<Pair> pairs) {

  private static final double MIN_AGREEMENT = 0.9;
  private static final double MAX_MEDIAN_SECONDS = 10;

  record Pair(String fault, String alert, @Nullable Firing real, @Nullable Firing predicted) {
    @Override
    public String toString() {
      return "%-5s %-17s %-20s real: %-21s Skew: %s"
          .formatted(
              real == null || predicted == null ? "miss" : "",
              fault,
              alert,
              Objects.toString(real, "never"),
              Objects.toString(predicted, "never"));
    }
  }

  /** Compares the faults that both sides have. */
  static Comparison of(Map<String, Outcome> real, Map<String, Outcome> predicted) {
    List<Pair> pairs = new ArrayList<>();
    real.forEach(
        (fault, ofReal) -> {
          Outcome ofSkew = predicted.get(fault);
          if (ofSkew != null) {
            SortedSet<String> names = new TreeSet<>(ofReal.alerts().keySet());
            names.addAll(ofSkew.alerts().keySet());
            for (String name : names) {
              pairs.add(
                  new Pair(fault, name, ofReal.alerts().get(name), ofSkew.alerts().get(name)));
            }
          }
        });
    return new Comparison(pairs);
  }

  /** The share of the pairs in which both sides fire. */
  double agreement() {
    return pairs.isEmpty() ? 1 : (double) differences().size() / pairs.size();
  }

  /** The median distance between the first firing times, where both sides fire. */
  double medianSeconds() {
    List<Integer> sorted = differences().stream().sorted().toList();
    int count = sorted.size();
    return count == 0 ? 0 : (sorted.get((count - 1) / 2) + sorted.get(count / 2)) / 2.0;
  }

  private List<Integer> differences() {
    List<Integer> seconds = new ArrayList<>();
    for (Pair pair : pairs) {
      if (pair.real() != null && pair.predicted() != null) {
        seconds.add(Math.abs(pair.real().from() - pair.predicted().from()));
      }
    }
    return seconds;
  }

  String score() {
    return String.format(
        Locale.ROOT,
        "%d of %d pairs (%.0f %%), median difference %.1f s",
        differences().size(),
        pairs.size(),
        100 * agreement(),
        medianSeconds());
  }

  void assertWithinBounds() {
    assertThat(agreement()).as("%s", this).isGreaterThanOrEqualTo(MIN_AGREEMENT);
    assertThat(medianSeconds()).as("%s", this).isLessThanOrEqualTo(MAX_MEDIAN_SECONDS);
  }

  @Override
  public String toString() {
    return pairs.stream()
        .map(pair -> pair + "\n")
        .collect(Collectors.joining("", score() + "\n", ""));
  }
}
