package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;

/** Finds ranges that hold too few samples, and offsets that miss new series. */
final class WindowCheck implements RuleLint.Check {

  /** Functions that need two samples. */
  static final List<String> TWO_SAMPLE_FUNCTIONS =
      List.of("rate", "irate", "increase", "delta", "idelta", "deriv", "predict_linear");

  /** The number of scrape intervals in a range that tolerates one failed scrape. */
  private static final int RECOMMENDED_SCRAPES = 4;

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    ExprTrees.walk(rule.expression())
        .forEach(
            each -> {
              if (ExprTrees.isCall(each, TWO_SAMPLE_FUNCTIONS)) {
                checkWindow((Call) each, findings);
              } else if (each instanceof Binary binary) {
                checkOffset(binary, findings);
              }
            });
  }

  /** Since Prometheus 3.0, a range is left-open and holds one sample fewer. */
  private static void checkWindow(Call call, FindingCollector findings) {
    if (call.arguments().get(0) instanceof MatrixSelector matrix
        && matrix.rangeMillis() <= 2 * findings.scrapeMillis()) {
      MatrixSelector wider =
          new MatrixSelector(
              matrix.vector(), RECOMMENDED_SCRAPES * findings.scrapeMillis(), matrix.span());
      findings.add(
          "short-window",
          matrix,
          ("a %s range holds at most two samples at a scrape interval of %s; one late"
                  + " scrape leaves no result")
              .formatted(
                  Durations.format(matrix.rangeMillis()),
                  Durations.format(findings.scrapeMillis())),
          "%s(%s)".formatted(call.function().name(), PromqlEngine.format(wider)));
    }
  }

  private static void checkOffset(Binary binary, FindingCollector findings) {
    long rightOffset = offset(binary.right());
    boolean joinsVectors =
        !binary.operator().isSet()
            && ExprTrees.isVector(binary.left())
            && ExprTrees.isVector(binary.right());
    if (joinsVectors && offset(binary.left()) == 0 && rightOffset > 0) {
      findings.add(
          "blind-start",
          binary,
          ("returns no result for the first %s of each series, so problems in new"
                  + " series are missed")
              .formatted(Durations.format(rightOffset)),
          "... or %s > THRESHOLD".formatted(PromqlEngine.format(binary.left())));
    }
  }

  private static long offset(Expr expression) {
    return ExprTrees.walk(expression, VectorSelector.class)
        .mapToLong(each -> each.shift().offsetMillis())
        .max()
        .orElse(0);
  }
}
