package dev.skew.rehearse.tune;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.promql.Durations;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * Why a rule never fired.
 *
 * @param isTested whether the scenario could have made it fire; a rule that it could not says
 *     nothing by its silence
 * @param missing the raw selectors that match nothing, if they keep the rule from being exercised
 */
public record Silence(boolean isTested, String reason, List<String> missing) {

  public Silence(boolean isTested, String reason) {
    this(isTested, reason, List.of());
  }

  /** What is farther from a threshold than this part of the larger of both was never near it. */
  private static final double NEAR = 0.5;

  /** The reason, and what it says of the rule. */
  public String words() {
    return (isTested ? "never fired: " : "not tested: ") + reason;
  }

  static Silence of(RuleRuns runs) {
    List<Outcome> faulty =
        runs.outcomes().stream().filter(each -> each.fault().isPresent()).toList();
    if (!runs.isSimulated()) {
      RuleCoverage coverage = runs.coverage();
      return new Silence(
          false,
          runs.untested()
              .orElse(coverage.gaps().isEmpty() ? "no scenario exercises it" : coverage.reason()),
          coverage.isTestable() ? List.of() : coverage.gaps().stream().map(Gap::selector).toList());
    }
    if (faulty.stream().anyMatch(each -> !runs.in(each).alarms().isEmpty())) {
      return new Silence(false, "fired only while the cluster started");
    }
    return of(
        runs.rule(),
        faulty.stream().map(each -> runs.in(each).reading()).toList(),
        runs.outcomes().stream()
            .filter(Outcome::isIdle)
            .map(each -> runs.in(each).reading())
            .toList());
  }

  /**
   * Tells why.
   *
   * @param faulty its readings where something was wrong
   * @param quiet its readings where nothing was
   */
  private static Silence of(Rule.Alerting rule, List<Reading> faulty, List<Reading> quiet) {
    Optional<Threshold> threshold = Threshold.in(rule.expression());
    Reading worst = Reading.worstOf(faulty, threshold);
    if (worst.pendingMillis() > 0) {
      String held = Durations.format(worst.pendingMillis() / 1000 * 1000);
      String hold = Durations.format(rule.forMillis());
      return worst.isCutOff()
          ? new Silence(
              false, "still pending after %s when the run ended (for: %s)".formatted(held, hold))
          : new Silence(
              worst.pendingMillis() > Reading.worstOf(quiet, threshold).pendingMillis(),
              "pending for at most %s (for: %s)".formatted(held, hold));
    }
    if (threshold.isPresent() && !Double.isFinite(threshold.get().value())) {
      return new Silence(true, "no value can be " + condition(threshold.get()));
    }
    if (threshold.isEmpty()) {
      return new Silence(false, "condition was never true");
    }
    if (Double.isNaN(worst.worst())) {
      return new Silence(false, "expression returned no data");
    }
    double calm = Reading.worstOf(quiet, threshold).worst();
    String reads =
        calm == worst.worst()
            ? "value was %s with and without faults".formatted(number(calm))
            : "value reached %s".formatted(number(worst.worst()));
    return new Silence(
        isNear(threshold.get(), worst.worst()),
        reads + "; threshold is " + condition(threshold.get()));
  }

  private static String condition(Threshold threshold) {
    return threshold.symbol() + " " + number(threshold.value());
  }

  private static boolean isNear(Threshold threshold, double value) {
    double distance = Math.abs(value - threshold.value());
    return value != 0 && distance < NEAR * Math.max(Math.abs(value), Math.abs(threshold.value()));
  }

  static String number(double value) {
    return Double.isFinite(value)
        ? Quantities.number(new BigDecimal(value).round(new MathContext(3)).doubleValue())
        : Double.toString(value);
  }
}
