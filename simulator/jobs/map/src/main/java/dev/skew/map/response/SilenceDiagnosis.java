package dev.skew.map.response;

import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.ThresholdProximity;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.rule.Threshold;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * Why a rule never fired.
 *
 * @param isTested whether the scenario could have made it fire; otherwise its silence proves
 *     nothing
 * @param missing the raw selectors that match nothing, if they keep the rule from being exercised
 * @param isExcluded whether it was left out of the runs
 * @param isTooLong whether it looks back so far that no fault filled its range
 */
public record SilenceDiagnosis(
    boolean isTested, String reason, List<String> missing, boolean isExcluded, boolean isTooLong) {

  public SilenceDiagnosis(boolean isTested, String reason) {
    this(isTested, reason, List.of(), /* isExcluded= */ false, /* isTooLong= */ false);
  }

  /** A value is near a threshold if they differ by less than this fraction of the larger. */
  private static final double NEAR = 0.5;

  /** The reason, prefixed with whether the rule was tested. */
  public String describe() {
    return (isTested ? "never fired: " : "not tested: ") + reason;
  }

  /** Diagnoses a rule from all of its runs. */
  public static SilenceDiagnosis of(RuleRuns runs) {
    List<TrialOutcome> faulty =
        runs.outcomes().stream().filter(each -> each.fault().isPresent()).toList();
    if (!runs.isSimulated()) {
      RuleCoverage coverage = runs.coverage();
      return new SilenceDiagnosis(
          /* isTested= */ false,
          runs.untested()
              .orElse(coverage.gaps().isEmpty() ? "no scenario exercises it" : coverage.reason()),
          coverage.isTestable() ? List.of() : coverage.gaps().stream().map(Gap::selector).toList(),
          runs.untested().isPresent(),
          /* isTooLong= */ false);
    }
    if (faulty.stream().anyMatch(each -> !runs.in(each).alarms().isEmpty())) {
      return new SilenceDiagnosis(/* isTested= */ false, "fired only while the cluster started");
    }
    SilenceDiagnosis observed =
        of(
            runs.rule(),
            faulty.stream().map(each -> runs.in(each).proximity()).toList(),
            runs.outcomes().stream()
                .filter(TrialOutcome::isIdle)
                .map(each -> runs.in(each).proximity())
                .toList());
    long window = runs.candidates().windowMillis();
    long fault = faulty.stream().mapToLong(TrialOutcome::longestFaultMillis).max().orElse(0);
    if (window <= Math.max(fault, PlanTiming.MAX_FAULT_WINDOW_MILLIS)) {
      return observed;
    }
    String reason =
        "%s; its lookback of %s exceeds the longest fault of %s"
            .formatted(
                observed.reason, Durations.format(window), Durations.format(fault / 1000 * 1000));
    return new SilenceDiagnosis(false, reason, List.of(), false, true);
  }

  /**
   * Diagnoses a rule.
   *
   * @param faulty the proximities from runs with a fault
   * @param idle the proximities from idle runs
   */
  private static SilenceDiagnosis of(
      Rule.Alerting rule, List<ThresholdProximity> faulty, List<ThresholdProximity> idle) {
    Optional<Threshold> threshold = Threshold.in(rule.expression());
    ThresholdProximity worst = ThresholdProximity.worstOf(faulty, threshold);
    if (worst.pendingMillis() > 0) {
      String held = Durations.format(worst.pendingMillis() / 1000 * 1000);
      String required = Durations.format(rule.forMillis());
      return worst.isCutShort()
          ? new SilenceDiagnosis(
              /* isTested= */ false,
              "still pending after %s when the run ended (for: %s)".formatted(held, required))
          : new SilenceDiagnosis(
              worst.pendingMillis() > ThresholdProximity.worstOf(idle, threshold).pendingMillis(),
              "pending for at most %s (for: %s)".formatted(held, required));
    }
    if (threshold.isPresent() && !Double.isFinite(threshold.get().value())) {
      return new SilenceDiagnosis(true, "no value can be " + condition(threshold.get()));
    }
    if (threshold.isEmpty()) {
      return new SilenceDiagnosis(/* isTested= */ false, "condition was never true");
    }
    if (Double.isNaN(worst.worst())) {
      return new SilenceDiagnosis(/* isTested= */ false, "expression returned no data");
    }
    double idleValue = ThresholdProximity.worstOf(idle, threshold).worst();
    String observed =
        idleValue == worst.worst()
            ? "value was %s with and without faults".formatted(number(idleValue))
            : "value reached %s".formatted(number(worst.worst()));
    return new SilenceDiagnosis(
        isNear(threshold.get(), worst.worst()),
        observed + "; threshold is " + condition(threshold.get()));
  }

  static String condition(Threshold threshold) {
    return threshold.symbol() + " " + number(threshold.value());
  }

  private static boolean isNear(Threshold threshold, double value) {
    double distance = Math.abs(value - threshold.value());
    return value != 0 && distance < NEAR * Math.max(Math.abs(value), Math.abs(threshold.value()));
  }

  /** Formats a value with three significant digits. */
  public static String number(double value) {
    return Double.isFinite(value)
        ? Quantities.number(new BigDecimal(value).round(new MathContext(3)).doubleValue())
        : Double.toString(value);
  }
}
