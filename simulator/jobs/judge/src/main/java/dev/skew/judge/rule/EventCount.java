package dev.skew.judge.rule;

import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of an expression that counts the events behind a share or a quantile.
 *
 * @param ignored the labels that recording rules add to the alert's series, but not to this part
 */
public record EventCount(Expr events, List<String> ignored) {

  private static final String BUCKET = "le";

  private EventCount(Expr events) {
    this(events, List.of());
  }

  public EventCount ignoring(List<String> labels) {
    return new EventCount(events, labels);
  }

  /** The divisor of the first share of events. */
  public static Optional<EventCount> ofWhole(Expr expression) {
    return firstShare(expression).map(each -> new EventCount(each.right()));
  }

  /** The dividend of that share, unless the share is subtracted from something. */
  public static Optional<EventCount> ofPart(Expr expression) {
    boolean isComplement =
        ExprTrees.walk(expression, Binary.class)
            .anyMatch(each -> each.operator() == BinaryOperator.SUBTRACT);
    return firstShare(expression)
        .filter(each -> !isComplement)
        .map(each -> withoutFactor(each.left()))
        .filter(each -> rangeMillis(each) > 0)
        .map(EventCount::new);
  }

  /** The observations of the first quantile of summed buckets. */
  public static Optional<EventCount> ofQuantile(Expr expression) {
    return ExprTrees.walk(expression, Call.class)
        .filter(each -> each.function().name().equals("histogram_quantile"))
        .map(each -> each.arguments().get(1).withoutParens())
        .flatMap(each -> each instanceof Aggregate sum ? Stream.of(sum) : Stream.empty())
        .filter(sum -> !sum.grouping().isWithout() && sum.grouping().labels().contains(BUCKET))
        .filter(sum -> rangeMillis(sum) > 0)
        .findFirst()
        .map(sum -> new EventCount(lastBucketOf(sum)));
  }

  private static Expr lastBucketOf(Aggregate sum) {
    List<String> labels =
        sum.grouping().labels().stream().filter(each -> !each.equals(BUCKET)).toList();
    Expr operand =
        ExprEdits.replaceSelectors(
            sum.operand(), each -> each.narrowedBy(LabelMatcher.equal(BUCKET, "+Inf")));
    return new Aggregate(
        sum.operator(), operand, null, new Expr.Grouping(labels, false), sum.span());
  }

  private static Optional<Binary> firstShare(Expr expression) {
    return ExprTrees.walk(expression, Binary.class)
        .filter(each -> each.operator() == BinaryOperator.DIVIDE)
        .filter(each -> rangeMillis(each.right()) > 0)
        .findFirst();
  }

  /** Removes a constant factor, as in {@code 100 * errors / requests}. */
  private static Expr withoutFactor(Expr dividend) {
    if (dividend instanceof Binary product && product.operator() == BinaryOperator.MULTIPLY) {
      return product.left().readsSeries() ? product.left() : product.right();
    }
    return dividend;
  }

  /** Whether it reads a counter, and not an average of a gauge, for example. */
  public boolean readsCounter() {
    return calls("rate") || calls("increase");
  }

  public long windowMillis() {
    return rangeMillis(events);
  }

  /** The number of events in its window for which a value of 1 stands. */
  public double eventsPerUnit() {
    return calls("increase") ? 1 : (double) windowMillis() / 1000;
  }

  /** Appends a guard. A count is compared with {@code 100}, and a rate with {@code 100 / 300}. */
  public Expr requireMoreThan(double count, Expr alert) {
    Expr minimum = new NumberLiteral(count, events.span());
    if (!calls("increase")) {
      minimum =
          ExprEdits.binary(
              minimum, BinaryOperator.DIVIDE, new NumberLiteral(eventsPerUnit(), events.span()));
    }
    return ExprEdits.binary(
            alert, BinaryOperator.AND, ExprEdits.binary(events, BinaryOperator.GREATER, minimum))
        .withMatching(new Expr.Matching(false, ignored, Expr.Matching.Many.NONE, List.of()));
  }

  private boolean calls(String function) {
    return ExprTrees.walk(events, Call.class)
        .anyMatch(each -> each.function().name().equals(function));
  }

  /**
   * The length of the period that an expression covers. An offset moves that period, but adds no
   * events.
   */
  private static long rangeMillis(Expr node) {
    if (node instanceof Expr.MatrixSelector range) {
      return range.rangeMillis();
    }
    long inner = node.children().stream().mapToLong(EventCount::rangeMillis).max().orElse(0);
    return node instanceof Expr.Subquery subquery ? subquery.rangeMillis() + inner : inner;
  }
}
