package dev.skew.observe.promql;

import java.util.List;
import java.util.Map;

/**
 * The results of running a script.
 *
 * @param evaluations the number that were run
 * @param queries the number of queries, including equivalent forms
 * @param failures the failures, one for each failed evaluation, with file and line
 * @param skipped counts of skipped evaluations, by missing feature
 */
public record PromqlScriptReport(
    int evaluations, int queries, List<String> failures, Map<String, Integer> skipped) {

  public PromqlScriptReport {
    failures = List.copyOf(failures);
  }

  public int conforming() {
    return evaluations - failures.size();
  }
}
