package dev.skew.rehearse.tune;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A usual correction of an alert. A tuning suggests it only if its runs confirm it. */
public sealed interface Rewrite {

  /** The reason for the correction, for a reader of the rule. */
  String why();

  /**
   * Replaces parts of an expression.
   *
   * @param change is asked about the nodes from the root downward. It returns the replacement of a
   *     node, the node itself to protect its children, or nothing to continue with them.
   */
  record Replacement(String why, Function<Expr, Optional<Expr>> change) implements Rewrite {}

  /**
   * Excludes harmless objects from an alert, by appending {@code unless on (labels) condition}.
   *
   * @param isNeededFor whether a node of the alert's expression calls for the guard
   * @param labels the labels that identify an object
   * @param condition PromQL that returns the harmless objects
   * @param delay how long the guard holds back a real alert; {@code for} is shortened by as much
   */
  record Guard(
      String why,
      Predicate<Expr> isNeededFor,
      List<String> labels,
      String condition,
      Duration delay)
      implements Rewrite {}

  /** Reads another metric instead, with the same matchers after any added ones. */
  static Rewrite ofMetric(String why, String wrong, String right, LabelMatcher... added) {
    return new Replacement(
        why,
        node -> {
          if (!(node instanceof Expr.VectorSelector selector) || !selector.metric().equals(wrong)) {
            return Optional.empty();
          }
          List<LabelMatcher> matchers =
              Stream.concat(Stream.of(added), selector.matchers().stream()).toList();
          return Optional.of(
              new Expr.VectorSelector(right, matchers, selector.shift(), selector.span()));
        });
  }
}
