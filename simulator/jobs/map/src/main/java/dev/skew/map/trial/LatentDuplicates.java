package dev.skew.map.trial;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.rehearse.tune.rule.Candidates;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a match that duplicate series would break during a fault. Prometheus checks the "one" side
 * of a match only while the other side has series, and a filter can keep that side empty until the
 * alert is needed.
 */
final class LatentDuplicates {
  private LatentDuplicates() {}

  /** The first error that an alert or its recording rules would have if no side were empty. */
  static Optional<String> errorOf(Candidates alert, List<Rule> recordings, RunSeries run) {
    return Stream.concat(recordings.stream(), Stream.of(alert.rule()))
        .flatMap(rule -> ExprTrees.walk(rule.expression()))
        .flatMap(node -> probeOf(node).stream())
        .map(probe -> alert.rule().withCondition(probe, 0))
        .flatMap(probe -> errorOf(probe, alert, run).stream())
        .findFirst();
  }

  private static Optional<String> errorOf(Rule probe, Candidates alert, RunSeries run) {
    return ReplayedRules.of(List.of(alert.group().with(List.of(probe))), run.readOnly())
        .failureOf(probe, List.of())
        .filter(error -> error.contains("found duplicate series"));
  }

  /** Matches the "one" side with itself, on the same labels and on the same side. */
  private static Optional<Expr> probeOf(Expr node) {
    if (!(node instanceof Binary match) || match.operator().isSet() || !matchesVectors(match)) {
      return Optional.empty();
    }
    Matching matching = match.matching();
    Expr one = matching.many() == Matching.Many.RIGHT ? match.left() : match.right();
    return Optional.of(ExprEdits.binary(one, BinaryOperator.LESS, one).withMatching(matching));
  }

  private static boolean matchesVectors(Binary match) {
    return PromqlEngine.typeOf(match.left()) == ValueType.VECTOR
        && PromqlEngine.typeOf(match.right()) == ValueType.VECTOR;
  }
}
