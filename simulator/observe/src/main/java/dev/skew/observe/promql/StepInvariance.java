package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Set;

/** Detects step-invariant expressions, which are evaluated only once. */
final class StepInvariance {

  /** Functions that read the evaluation time in at least one form. */
  private static final Set<String> TIME_DEPENDENT =
      Set.of(
          "days_in_month",
          "day_of_month",
          "day_of_week",
          "day_of_year",
          "hour",
          "minute",
          "month",
          "year",
          "predict_linear",
          "time",
          "timestamp");

  private StepInvariance() {}

  static boolean isInvariant(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      return selector.shift().at() != null;
    }
    if (expression instanceof MatrixSelector selector) {
      return selector.vector().shift().at() != null;
    }
    if (expression instanceof Subquery subquery) {
      return subquery.shift().at() != null;
    }
    return !isTimeDependent(expression)
        && expression.children().stream().allMatch(StepInvariance::isInvariant);
  }

  private static boolean isTimeDependent(Expr expression) {
    return expression instanceof Call call && TIME_DEPENDENT.contains(call.function().name());
  }

  /** Whether any part of an expression reads the evaluation time. */
  static boolean hasTimeDependence(Expr expression) {
    return isTimeDependent(expression)
        || expression.children().stream().anyMatch(StepInvariance::hasTimeDependence);
  }
}
