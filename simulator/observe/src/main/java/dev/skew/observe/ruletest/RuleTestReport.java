package dev.skew.observe.ruletest;

import dev.skew.kernel.text.Problem;
import java.util.List;

/**
 * The results of a rule test file.
 *
 * @param checks the number of alerts and expressions checked
 * @param failures each with the position of its check
 */
public record RuleTestReport(int checks, List<Problem> failures) {

  public RuleTestReport {
    failures = List.copyOf(failures);
  }
}
