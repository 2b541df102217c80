package dev.skew.judge.repair;

import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects vector matching from duplicate series, which make an evaluation fail. For example,
 * {@code a / on (pod) b} becomes {@code max by (pod) (a) / on (pod) max by (pod) (b)}.
 */
final class UniqueMatches {

  private static final String CONTAINER = "container";

  private UniqueMatches() {}

  static Expr in(Expr tree) {
    return ExprEdits.rewrite(tree, UniqueMatches::withUniqueSides);
  }

  /** The "many" side of {@code group_left} or {@code group_right} may have several series. */
  private static Optional<Expr> withUniqueSides(Expr node) {
    if (!(node instanceof Binary match) || match.operator().isSet() || !match.matching().isOn()) {
      return Optional.empty();
    }
    Matching on = match.matching();
    List<String> labels = Stream.concat(on.labels().stream(), on.included().stream()).toList();
    Expr left = in(match.left());
    Expr right = in(match.right());
    return Optional.of(
        match
            .withOperands(
                on.many() == Matching.Many.LEFT ? left : unique(left, labels),
                on.many() == Matching.Many.RIGHT ? right : unique(right, labels))
            .withMatching(on));
  }

  private static Expr unique(Expr side, List<String> labels) {
    Expr bare = side instanceof Parens parens ? parens.inner() : side;
    boolean isUnique =
        bare instanceof Aggregate total
            && !total.grouping().isWithout()
            && labels.containsAll(total.grouping().labels());
    // The containers of one pod are no duplicates, and their maximum would hide that.
    boolean mixesContainers =
        !labels.contains(CONTAINER)
            && ExpressionTraits.selectors(bare).anyMatch(UniqueMatches::selectsSeveralContainers);
    if (isUnique || mixesContainers) {
      return side;
    }
    return new Aggregate(
        AggregateOperator.MAX, bare, null, new Expr.Grouping(labels, false), side.span());
  }

  private static boolean selectsSeveralContainers(VectorSelector selector) {
    boolean namesOne =
        selector.matchers().stream()
            .anyMatch(
                each -> each.name().equals(CONTAINER) && each.kind() == LabelMatcher.Kind.EQUAL);
    return selector.metric().contains("container_") && !namesOne;
  }
}
