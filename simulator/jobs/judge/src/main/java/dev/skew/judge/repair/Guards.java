package dev.skew.judge.repair;

import dev.skew.judge.rule.EventCount;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.tune.Rewrite;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Appends conditions to the expression of an alert that keep it from firing in harmless cases. */
final class Guards {

  /** The fewest events in a window of which a share means anything. */
  static final int MIN_EVENTS = 100;

  private static final String CLUSTER = "cluster";
  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private Guards() {}

  /**
   * Appends the guard of a system. One Prometheus can hold several clusters whose objects have the
   * same names, so the guard selects the same cluster as the alert, and matches on that label if
   * the alert keeps it.
   */
  static Expr append(Expr alert, Rewrite.Guard guard) {
    List<String> labels = new ArrayList<>(guard.labels());
    if (ExprTrees.walk(alert).noneMatch(Guards::dropsCluster)) {
      labels.add(0, CLUSTER);
    }
    Matching onLabels = new Matching(true, labels, Matching.Many.NONE, List.of());
    Expr condition =
        ExprEdits.replaceSelectors(
            ENGINE.parse(guard.condition()), selector -> inClusterOf(alert, selector));
    Binary joined = ExprEdits.binary(alert, BinaryOperator.UNLESS, condition);
    return joined.withBool(false).withMatching(onLabels);
  }

  private static VectorSelector inClusterOf(Expr alert, VectorSelector selector) {
    Optional<LabelMatcher> cluster =
        ExpressionTraits.selectors(alert)
            .flatMap(each -> each.matchers().stream())
            .filter(each -> each.name().equals(CLUSTER))
            .findFirst();
    List<LabelMatcher> matchers =
        Stream.concat(cluster.stream(), selector.matchers().stream()).toList();
    return selector.withMatchers(matchers);
  }

  private static boolean dropsCluster(Expr node) {
    if (node instanceof Aggregate total) {
      return !ExprTrees.keeps(total, CLUSTER);
    }
    return node instanceof Binary match
        && !match.operator().isSet()
        && match.matching().many() == Matching.Many.NONE
        && !match.matching().compares(CLUSTER);
  }

  /**
   * Requires {@link #MIN_EVENTS} in the divisor of the alert's first share; empty if it has no
   * share of events.
   */
  static Optional<Expr> requireEnoughEvents(Expr alert) {
    return EventCount.ofWhole(alert).map(each -> each.requireMoreThan(MIN_EVENTS, alert));
  }
}
