package dev.skew.runs.input;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Validates the options of a run. The parameter {@code option} is the flag or the field that an
 * error names.
 */
public final class RunOptions {

  private RunOptions() {}

  /**
   * Reads the length of the healthy history before a run.
   *
   * @throws IllegalArgumentException if it is not a duration, or is too long
   */
  public static Duration history(String text) {
    String problem = "'%s' is not a duration from 0s to 30d, such as 6h or 3d".formatted(text);
    Duration length;
    try {
      length = Quantities.duration(text);
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new IllegalArgumentException(problem, e);
    }
    if (length.compareTo(Scenario.MAX_HISTORY) > 0) {
      throw new IllegalArgumentException(problem);
    }
    return length;
  }

  /** Rejects a time outside a scenario of this duration. */
  public static void requireWithin(Duration time, Duration duration, String option) {
    if (time.compareTo(Duration.ZERO) <= 0 || time.compareTo(duration) > 0) {
      throw new BadInputException(
          "%s must be greater than 0s and at most %s (the scenario duration), got %s"
              .formatted(option, Quantities.duration(duration), Quantities.duration(time)));
    }
  }

  /** Rejects an alert that none of the rules defines. */
  public static void requireKnownAlerts(List<String> alerts, List<RuleGroup> rules, String option) {
    Set<String> known = RulePack.alertNames(rules);
    for (String alert : alerts) {
      if (!known.contains(alert)) {
        throw new BadInputException(
            option + ": unknown alert " + alert + Suggestions.hint(alert, known));
      }
    }
  }
}
