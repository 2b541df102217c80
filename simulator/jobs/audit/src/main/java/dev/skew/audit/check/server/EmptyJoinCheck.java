package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.live.LiveServer;
import dev.skew.audit.live.ServerQueries;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.observe.lint.Comparison;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates the operations between two vectors, without the thresholds of their operands. */
record EmptyJoinCheck(CheckInfo info) implements ServerCheck {
  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    List<AuditFinding> findings = new ArrayList<>();
    for (Trace trace : alerts.evaluable()) {
      for (Expr needed : alerts.neededBy(trace)) {
        if (needed instanceof Expr.Binary binary && isJoin(binary)) {
          examineJoin(binary, trace, alerts.server()).ifPresent(findings::add);
        }
      }
    }
    return findings;
  }

  /** With a fallback, an operand can have quite different series during a failure. */
  private static boolean isJoin(Expr.Binary binary) {
    return binary.operator() != BinaryOperator.UNLESS
        && binary.children().stream()
            .allMatch(each -> PromqlEngine.typeOf(each) == ValueType.VECTOR)
        && ExprTrees.walk(binary).noneMatch(LiveAlerts::toleratesEmptyOperand);
  }

  private Optional<AuditFinding> examineJoin(Expr.Binary join, Trace trace, LiveServer server) {
    ServerQueries queries = server.queries();
    Expr left = new Expr.Parens(Comparison.unfiltered(join.left()), join.span());
    Expr right = new Expr.Parens(Comparison.unfiltered(join.right()), join.span());
    Expr.Matching matching =
        new Expr.Matching(
            join.matching().isOn(), join.matching().labels(), Expr.Matching.Many.NONE, List.of());
    if (queries.hasSeries(
            PromqlEngine.format(
                new Expr.Binary(BinaryOperator.AND, left, right, false, matching, join.span())))
        != Answer.NO) {
      return Optional.empty();
    }
    List<String> ofLeft = matchedLabels(join, left, queries).orElse(null);
    List<String> ofRight = matchedLabels(join, right, queries).orElse(null);
    if (ofLeft == null || ofRight == null) {
      return Optional.empty();
    }
    List<Fact> oneSided = new ArrayList<>();
    exclusive(ofLeft, left, right, queries)
        .forEach(
            name -> oneSided.add(server.origin().says("only the left side has the label " + name)));
    exclusive(ofRight, right, left, queries)
        .forEach(
            name ->
                oneSided.add(server.origin().says("only the right side has the label " + name)));
    String message =
        "both sides of \"" + join.operator().symbol() + "\" have series, but none match";
    String fix =
        "match on the labels that they share with on (...), or make them agree with label_replace";
    Origin place = trace.alert().origin();
    if (!oneSided.isEmpty()) {
      return Optional.of(
          info.error(place, "cannot fire: " + message, fix)
              .because(oneSided)
              .breaking(trace.part()));
    }
    // The series of a condition come and go, so that a healthy system need not have a pair.
    if (join.operator() == BinaryOperator.AND || hasCondition(left) || hasCondition(right)) {
      return Optional.empty();
    }
    return Optional.of(
        info.warning(place, "may never fire: " + message, fix)
            .because(server.origin().says("no pair has the same " + String.join(", ", ofLeft)))
            .breaking(trace.part()));
  }

  /** The labels by which one series of an operand is paired; empty if it has no series. */
  private static Optional<List<String>> matchedLabels(
      Expr.Binary join, Expr operand, ServerQueries queries) {
    return queries
        .sample(PromqlEngine.format(operand))
        .flatMap(series -> series.stream().findFirst())
        .map(
            first ->
                first.withoutName().names().stream()
                    .filter(name -> join.matching().compares(name))
                    .toList());
  }

  /** The labels that all series of one operand have, and none of the other. */
  private static List<String> exclusive(
      List<String> names, Expr having, Expr lacking, ServerQueries queries) {
    return names.stream()
        .filter(
            name ->
                queries.values(name, PromqlEngine.format(lacking)).equals(Optional.of(List.of(""))))
        .filter(
            name ->
                queries
                    .values(name, PromqlEngine.format(having))
                    .filter(values -> !values.contains(""))
                    .isPresent())
        .toList();
  }

  private static boolean hasCondition(Expr operand) {
    return ExprTrees.walk(operand, Expr.Binary.class)
        .anyMatch(each -> each.operator().isComparison() || each.operator().isSet());
  }
}
