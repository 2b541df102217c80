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

/** Spans of time that hold too few samples, or none for a while. */
final class WindowCheck implements RuleLint.Check {

  /** They need two samples. */
  static final List<String> SLOPES =
      List.of("rate", "irate", "increase", "delta", "idelta", "deriv", "predict_linear");

  /** A window that outlives one lost scrape, wherever it begins. */
  private static final int SCRAPES = 4;

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    Trees.all(rule.expression())
        .forEach(
            each -> {
              if (Trees.isCall(each, SLOPES)) {
                lookAtWindow((Call) each, findings);
              } else if (each instanceof Binary binary) {
                lookAtOffset(binary, findings);
              }
            });
  }

  /** Since 3.0 a window is open to the left, and holds one sample less. */
  private static void lookAtWindow(Call call, Findings findings) {
    if (call.arguments().get(0) instanceof MatrixSelector matrix
        && matrix.rangeMillis() <= 2 * findings.scrapeMillis()) {
      MatrixSelector wider =
          new MatrixSelector(matrix.vector(), SCRAPES * findings.scrapeMillis(), matrix.span());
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

  private static void lookAtOffset(Binary binary, Findings findings) {
    long now = offset(binary.left());
    long then = offset(binary.right());
    if (binary.operator().isSet()
        || !Trees.isVector(binary.left())
        || !Trees.isVector(binary.right())) {
      return;
    }
    if (now == 0 && then > 0) {
      findings.add(
          "blind-start",
          binary,
          ("returns no result for the first %s of each series, so problems in new"
                  + " series are missed")
              .formatted(Durations.format(then)),
          "... or %s > THRESHOLD".formatted(PromqlEngine.format(binary.left())));
    }
  }

  private static long offset(Expr expression) {
    return Trees.all(expression)
        .filter(VectorSelector.class::isInstance)
        .mapToLong(each -> ((VectorSelector) each).shift().offsetMillis())
        .max()
        .orElse(0);
  }
}
