package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import java.util.List;

/** Finds ranges that hold too few samples, and offsets that miss new series. */
final class WindowCheck implements RuleLint.Check {

  /** Functions that need two samples. */
  static final List<String> TWO_SAMPLE_FUNCTIONS =
      List.of("rate", "irate", "increase", "delta", "idelta", "deriv", "predict_linear");

  /** Functions that return 0 for one sample. */
  static final List<String> COUNTING_CHANGES = List.of("changes", "resets");

  /** The number of scrape intervals in a range that tolerates one failed scrape. */
  private static final int RECOMMENDED_SCRAPES = 4;

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    for (Expr each : ExprTrees.walk(rule.expression()).toList()) {
      if (each instanceof Call call && lacksSecondStep(call, findings.context())) {
        reportSubquery(call, findings);
      } else if (ExprTrees.isCall(each, TWO_SAMPLE_FUNCTIONS)) {
        checkWindow((Call) each, findings);
      } else if (each instanceof Binary binary && rule instanceof Rule.Alerting) {
        checkOffset(binary, findings);
      }
    }
  }

  /** A window of exactly one interval can still get two samples from an early scrape. */
  static boolean lacksSecondSample(Call call, LintContext context) {
    ServerFacts server = context.server();
    return server.hasOnlyKnownJobs()
        && ExprTrees.isCall(call, TWO_SAMPLE_FUNCTIONS)
        && !server.isVictoriaMetrics()
        && call.arguments().get(0) instanceof MatrixSelector window
        && window.rangeMillis() < server.scrapeMillis(window);
  }

  /** Whether a function compares the points of a subquery that has at most one. */
  static boolean lacksSecondStep(Call call, LintContext context) {
    return context.server().hasLeftOpenRanges()
        && (ExprTrees.isCall(call, TWO_SAMPLE_FUNCTIONS)
            || ExprTrees.isCall(call, COUNTING_CHANGES))
        && call.arguments().get(0) instanceof Expr.Subquery subquery
        && subquery.rangeMillis() <= subquery.stepMillis();
  }

  private static void reportSubquery(Call call, FindingCollector findings) {
    Expr.Subquery old = (Expr.Subquery) call.arguments().get(0);
    String reason =
        "in Prometheus 3, [%s:%s] has at most one point, but %s needs two"
            .formatted(
                Durations.format(old.rangeMillis()),
                Durations.format(old.stepMillis()),
                call.function().name());
    Expr longer =
        new Expr.Subquery(
            old.inner(), 2 * old.stepMillis(), old.stepMillis(), old.shift(), old.span());
    findings.add(old, new Flaw(LintKind.SHORT_WINDOW, reason, longer));
  }

  /** Since Prometheus 3.0, a range is left-open and holds one sample fewer. */
  private static void checkWindow(Call call, FindingCollector findings) {
    if (!(call.arguments().get(0) instanceof MatrixSelector matrix)
        || findings.context().server().isVictoriaMetrics()) {
      return;
    }
    long scrapeMillis = findings.context().server().scrapeMillis(matrix);
    if (matrix.rangeMillis() > 2 * scrapeMillis) {
      return;
    }
    boolean isEmpty = matrix.rangeMillis() <= scrapeMillis;
    String reason =
        (isEmpty
                ? "a %s range holds one sample at a scrape interval of %s, but %s needs two"
                : "a %s range holds at most two samples at a scrape interval of %s; after one late"
                    + " scrape, %s has no result")
            .formatted(
                Durations.format(matrix.rangeMillis()),
                Durations.format(scrapeMillis),
                call.function().name());
    String suggestion =
        findings.replacing(
            matrix,
            new MatrixSelector(matrix.vector(), RECOMMENDED_SCRAPES * scrapeMillis, matrix.span()));
    if (lacksSecondSample(call, findings.context())) {
      findings.add(matrix, new Flaw(LintKind.SHORT_WINDOW, reason, suggestion));
    } else if (isEmpty) {
      findings.addLikelyEmpty(LintKind.SHORT_WINDOW, matrix, reason, suggestion);
    } else {
      findings.note(LintKind.SHORT_WINDOW, matrix, reason, suggestion);
    }
  }

  /** Most exporters create the series of a status when it first occurs. */
  private static void checkOffset(Binary binary, FindingCollector findings) {
    List<VectorSelector> selectors =
        binary.operator() == BinaryOperator.SUBTRACT
            ? ExprTrees.walk(binary, VectorSelector.class).toList()
            : List.of();
    if (selectors.size() == 2
        && ExprTrees.matchesAllLabels(binary)
        && ExprTrees.walk(binary).noneMatch(each -> each instanceof Call)
        && selectors.get(0).metric().equals(selectors.get(1).metric())
        && selectors.get(0).shift().offsetMillis() == 0
        && selectors.get(1).shift().offsetMillis() > 0
        && Selectors.selectsFailures(selectors.get(0).matchers())) {
      Expr zero =
          ExprEdits.binary(
              binary.left(), BinaryOperator.MULTIPLY, new Expr.NumberLiteral(0, binary.span()));
      findings.note(
          LintKind.BLIND_START,
          binary,
          "returns no result for the first %s of a series, so it misses the errors that create one"
              .formatted(Durations.format(selectors.get(1).shift().offsetMillis())),
          findings.replacing(
              binary.right(), ExprEdits.binary(binary.right(), BinaryOperator.OR, zero)));
    }
  }
}
