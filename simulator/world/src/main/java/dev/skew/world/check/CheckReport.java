package dev.skew.world.check;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of one checker for a run.
 *
 * @param checker its name, in kebab-case
 * @param checked the number of operations, reads or entries examined
 * @param violationCount the total number of violations
 * @param violations the first few violations
 * @param measures its measures, by name
 * @param note the reason for an incomplete check, otherwise empty
 */
public record CheckReport(
    String checker,
    Verdict verdict,
    long checked,
    long violationCount,
    List<Violation> violations,
    SortedMap<String, Double> measures,
    String note) {

  public CheckReport {
    violations = List.copyOf(violations);
    measures = Collections.unmodifiableSortedMap(new TreeMap<>(measures));
  }

  /** Returns a measure, which must exist. */
  public double measure(String name) {
    Double value = measures.get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          checker + " measures " + measures.keySet() + ", not " + name);
    }
    return value;
  }
}
