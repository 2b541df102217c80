package dev.skew.serve.prometheus;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Builds the {@code infos} annotations of valid queries and rules: explanations of empty results,
 * and lint findings.
 */
record QueryAnnotations(MissingSeries missing, long scrapeMillis) {

  static QueryAnnotations of(Monitoring monitoring) {
    long scrapeMillis = monitoring.scrapeSettings().intervalNanos() / SimTime.MILLISECOND;
    return new QueryAnnotations(new MissingSeries(monitoring.series()), scrapeMillis);
  }

  /**
   * The annotations of a query.
   *
   * @param text the source of the expression
   * @param evaluator evaluates a subexpression at the requested time or range
   */
  List<String> infos(
      Expr expression, String text, PromqlResult result, Function<Expr, PromqlResult> evaluator) {
    List<String> infos = new ArrayList<>();
    if (EmptyResultExplainer.isEmpty(result)) {
      missing
          .explain(expression)
          .or(() -> explainEmpty(expression, evaluator))
          .ifPresent(reason -> infos.add(reason.message() + position(reason.expression(), text)));
    }
    for (Finding each : RuleLint.findings(expression, text, scrapeMillis)) {
      infos.add(
          "%s (%d:%d)".formatted(describe(each), each.problem().line(), each.problem().column()));
    }
    return infos;
  }

  /** Best effort: errors, including the query's timeout, are ignored. */
  private static Optional<EmptyResultCause> explainEmpty(
      Expr expression, Function<Expr, PromqlResult> evaluator) {
    try {
      return new EmptyResultExplainer(evaluator).explain(expression);
    } catch (PromqlException e) {
      return Optional.empty();
    }
  }

  /** The annotations of one of the rules. */
  List<String> infos(RuleStatus rule, List<RuleStatus> all) {
    List<String> infos = new ArrayList<>();
    missing
        .explain(rule.rule().expression())
        .filter(
            reason -> all.stream().noneMatch(each -> isFilterFor(each.rule(), reason.expression())))
        .ifPresent(reason -> infos.add("returns no data: " + reason.message()));
    RuleLint.findings(rule.rule(), rule.group(), scrapeMillis)
        .forEach(each -> infos.add(describe(each)));
    return infos;
  }

  /** A rule that records only values beyond a threshold has no series while all is well. */
  private static boolean isFilterFor(Rule rule, Expr missed) {
    return rule instanceof Rule.Recording
        && missed instanceof Expr.VectorSelector selector
        && selector.metric().equals(rule.name())
        && compares(rule.expression());
  }

  private static boolean compares(Expr expression) {
    return (expression instanceof Expr.Binary binary && binary.operator().isComparison())
        || expression.children().stream().anyMatch(QueryAnnotations::compares);
  }

  private static String describe(Finding finding) {
    return finding.problem().message() + "; better: " + finding.suggestion();
  }

  private static String position(Expr expression, String text) {
    String before = text.substring(0, Math.min(expression.span().start(), text.length()));
    long line = 1 + before.chars().filter(c -> c == '\n').count();
    return " (%d:%d)".formatted(line, before.length() - before.lastIndexOf('\n'));
  }
}
