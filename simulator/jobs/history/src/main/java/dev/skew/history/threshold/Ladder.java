package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.RecoveryThreshold;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The thresholds that a chart offers for a rule.
 *
 * @param exclusion a negative matcher for the series that are left out
 * @param values what the tracks are read from
 * @param sign 1 if higher tracks are worse, and -1 if lower ones are
 * @param rungs the rungs, from the most to the least sensitive
 * @param profile the profile of the values that the thresholds apply to
 */
record Ladder(
    Optional<LabelMatcher> exclusion,
    RecordedValues values,
    int sign,
    List<Rung> rungs,
    ValueProfile profile) {

  private static final int STEPS = 54;

  /** Fewer, where each costs an evaluation of the whole history. */
  private static final int EVALUATED_STEPS = 12;

  /**
   * One threshold.
   *
   * @param cut the expression is true where the track, times the sign, is greater
   */
  record Rung(double threshold, float cut, Expr expression) {}

  /** Takes further thresholds that must be on it. */
  static Ladder of(
      RuleContext context,
      RuleValues values,
      Optional<LabelMatcher> exclusion,
      List<Double> required) {
    ValueProfile profile =
        exclusion.isEmpty()
            ? values.profile()
            : new ValueProfile(values.recorded(), exclusion, context.periods());
    Edit base = new Edit(exclusion, Optional.empty(), OptionalDouble.empty(), 0);
    if (values.limit().isEmpty()) {
      return new Ladder(
          exclusion,
          values.recorded(),
          1,
          List.of(new Rung(0, 0, base.expressionOf(context.rule()))),
          profile);
    }
    RuleLimit limit = values.limit().get();
    // A recovery threshold only prolongs an alert, which the estimates leave out.
    boolean isPlain = limit.decidesAlone() || RecoveryThreshold.of(context.rule()).isPresent();
    Set<Double> thresholds =
        ThresholdSteps.of(profile, limit.isUpper(), isPlain ? STEPS : EVALUATED_STEPS);
    // The value could never pass these, such as a ratio above 1.
    thresholds.removeIf(each -> limit.sign() * each >= values.ceiling(limit));
    thresholds.add(limit.value());
    thresholds.addAll(required);

    List<Rung> rungs = new ArrayList<>();
    for (double each : thresholds) {
      rungs.add(
          new Rung(
              each,
              isPlain ? cutOf(each, limit) : rungs.size(),
              base.withLimit(each).expressionOf(context.rule())));
    }
    if (isPlain) {
      return new Ladder(exclusion, values.recorded(), limit.sign(), rungs, profile);
    }
    // The result does not follow from one value, as in a rule with several windows.
    return new Ladder(
        exclusion,
        RecordedValues.ofRanks(context, rungs.stream().map(Rung::expression).toList()),
        1,
        rungs,
        profile);
  }

  private static float cutOf(double threshold, RuleLimit limit) {
    float cut = (float) (limit.sign() * threshold);
    return limit.symbol().contains("=") ? Math.nextDown(cut) : cut;
  }

  Stream<Track> tracks() {
    return values.tracks(exclusion);
  }

  /** The index of the rung with an expression, or -1. */
  int indexOf(Expr expression) {
    return rungs.stream().map(Rung::expression).toList().indexOf(expression);
  }
}
