package dev.skew.map.response;

import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.ThresholdProximity;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.List;
import java.util.Optional;

/**
 * How faults moved the value that an alert compares with its threshold. Distances are positive
 * toward the side on which it fires.
 *
 * @param healthy the value in idle runs
 * @param faulty the value in the runs of the faults
 */
record Movement(Threshold threshold, ThresholdProximity healthy, ThresholdProximity faulty) {
  /** A smaller movement, as a fraction of the opposite one or of the healthy value, is noise. */
  private static final double NEGLIGIBLE = 0.1;

  /** No difference in traffic or size explains a value this far from its threshold. */
  static final double ABSURD_FACTOR = 1e5;

  /** Returns empty if the rule has no threshold. */
  static Optional<Movement> of(RuleRuns rule, List<FaultRuns> faults) {
    Optional<Threshold> threshold = rule.candidates().threshold();
    List<ThresholdProximity> idle =
        rule.outcomes().stream()
            .filter(TrialOutcome::isIdle)
            .map(each -> rule.in(each).proximity())
            .toList();
    List<ThresholdProximity> faulty = faults.stream().map(FaultRuns::proximity).toList();
    return threshold.map(
        each ->
            new Movement(
                each,
                ThresholdProximity.worstOf(idle, threshold),
                ThresholdProximity.worstOf(faulty, threshold)));
  }

  /** Whether only the faults gave the expression a value, as with a series of errors. */
  boolean appears() {
    return Double.isNaN(healthy.worst()) && !Double.isNaN(faulty.worst());
  }

  /** Whether the faults moved the value, but only to the side on which the alert does not fire. */
  boolean isOpposite() {
    double away = sign() * (healthy.best() - faulty.best());
    return away > 2 * NEGLIGIBLE * Math.abs(healthy.best()) && toward() <= NEGLIGIBLE * away;
  }

  boolean isToward() {
    return toward() > NEGLIGIBLE * Math.abs(start());
  }

  /** The fraction of the way from the healthy value to the threshold that the faults covered. */
  double progress() {
    return toward() / (sign() * (threshold.value() - start()));
  }

  /** Whether the comparison was true at some time. */
  boolean crosses() {
    return isCrossedBy(faulty.worst());
  }

  boolean isCrossedBy(double value) {
    if (value == threshold.value()) {
      return threshold.symbol().matches("[<>=]=");
    }
    return !threshold.symbol().matches("[=!]=") && sign() * (value - threshold.value()) > 0;
  }

  private double toward() {
    return sign() * (faulty.worst() - start());
  }

  private double start() {
    return Double.isNaN(healthy.worst()) ? 0 : healthy.worst();
  }

  private int sign() {
    return threshold.isUpper() ? 1 : -1;
  }

  String condition() {
    return SilenceDiagnosis.condition(threshold);
  }
}
