package dev.skew.history.threshold;

import dev.skew.history.edit.ValueScale;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * What a rule compared with its threshold, over the whole history.
 *
 * @param limit empty if the rule tests a state, whose value is then 1 while it is true
 */
record RuleValues(Optional<RuleLimit> limit, RecordedValues recorded, ValueProfile profile) {

  static RuleValues of(RuleContext context) {
    Expr written = context.rule().expression();
    Optional<RuleLimit> limit = RuleLimit.in(written);
    RecordedValues values =
        limit
            .map(each -> RecordedValues.of(context, each.guardedValues()))
            .orElseGet(() -> RecordedValues.ofRanks(context, List.of(written)));
    return new RuleValues(
        limit, values, new ValueProfile(values, Optional.empty(), context.periods()));
  }

  /** The sign that turns a value into a level, which is higher if it is worse. */
  int sign() {
    return limit.map(RuleLimit::sign).orElse(1);
  }

  /** The level above which the rule's condition is true. */
  double cut() {
    return limit.map(each -> each.sign() * each.value()).orElse(0.0);
  }

  boolean hasOnlyNaN() {
    return limit.filter(RuleLimit::isUnguarded).isPresent()
        && !recorded.series().isEmpty()
        && Double.isInfinite(profile.extreme(/* isUpper= */ true));
  }

  /** Returns NaN without a threshold. */
  double usual() {
    return limit.isPresent() ? profile.usual() : Double.NaN;
  }

  /** Takes the level of the threshold of a more severe rule, or infinity. */
  Optional<ValueScale> scale(double nextTier) {
    return limit
        .filter(each -> !profile.earlier().isEmpty())
        .map(
            each ->
                new ValueScale(
                    each,
                    sign() * usual(),
                    Math.min(nextTier, ceiling(each)),
                    profile.earlier().hasOnlyWholeNumbers()));
  }

  /** The level that the value cannot pass, so that a threshold beyond it would never fire. */
  double ceiling(RuleLimit limit) {
    if (!limit.isUpper()) {
      return profile.extreme(/* isUpper= */ false) >= 0 ? 0 : Double.POSITIVE_INFINITY;
    }
    double highest = profile.extreme(/* isUpper= */ true);
    // A threshold near 1 or 100 that the values approach but never pass is on a share.
    return DoubleStream.concat(
            DoubleStream.of(1, 100).filter(full -> limit.value() >= full / 2),
            DoubleStream.of(ExpressionTraits.fullScale(limit.measured())))
        .filter(full -> highest <= full && limit.value() < full)
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }
}
