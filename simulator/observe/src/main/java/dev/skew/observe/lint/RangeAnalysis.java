package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.Unary;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Computes the values that expressions can have, through functions, arithmetic and recording rules.
 * Where it cannot prove a limit, it assumes none. Not thread-safe.
 */
final class RangeAnalysis {

  /** Nesting of expressions and rules beyond which any value is assumed. */
  private static final int MAX_DEPTH = 300;

  private final LintContext context;
  private final Ratios ratios;
  private final FunctionRanges functions;
  private final IdentityHashMap<Expr, Range> results = new IdentityHashMap<>();
  private final IdentityHashMap<List<Rule>, Range> recorded = new IdentityHashMap<>();
  private int depth;

  RangeAnalysis(LintContext context, Ratios.Health health) {
    this.context = context;
    this.ratios = new Ratios(context, this, health);
    this.functions = new FunctionRanges(context, this);
  }

  Ratios ratios() {
    return ratios;
  }

  /** The range of an expression if one of its parts has the given range. */
  Range assuming(Expr expression, Expr part, Range range) {
    RangeAnalysis other = new RangeAnalysis(context, Ratios.Health.UNKNOWN);
    ExprTrees.walk(expression, VectorSelector.class)
        .forEach(each -> other.results.put(each, of(each)));
    other.results.put(part, range);
    return other.of(expression);
  }

  Range of(Expr expression) {
    Range range = results.get(expression);
    if (range == null && depth < MAX_DEPTH) {
      depth++;
      range = analyze(expression);
      depth--;
      results.put(expression, range);
    }
    return range == null ? Range.ALL : range;
  }

  private Range analyze(Expr expression) {
    if (expression instanceof NumberLiteral number) {
      return Range.exactly(number.value());
    }
    if (expression instanceof VectorSelector selector) {
      return select(selector);
    }
    if (expression instanceof Binary binary) {
      return binary.operator().isSet() ? combine(binary) : calculate(binary);
    }
    if (expression instanceof Aggregate aggregate) {
      return functions.of(aggregate);
    }
    if (expression instanceof Call call) {
      return functions.of(call);
    }
    Range inner = expression.children().isEmpty() ? Range.ALL : of(expression.children().get(0));
    return expression instanceof Unary unary && unary.isNegative() ? inner.negated() : inner;
  }

  private Range select(VectorSelector selector) {
    if (SelectorCheck.flaw(selector, context).isPresent()
        || BucketBoundCheck.isDead(selector, context)
        || RemovedCheck.isDead(selector, context)) {
      return Range.EMPTY;
    }
    String metric = selector.metric();
    List<Rule> writers = context.recordingRules().writersOf(selector);
    if (!writers.isEmpty()) {
      Range range = record(writers);
      // A constant under an exporter's kind of name is a default for series that are also scraped.
      return range.isExact() && !range.isFlawed() && !metric.contains(":") ? Range.ALL : range;
    }
    KnownMetric known = context.known(metric);
    Trait.Bounds bounds = known.trait(Trait.Bounds.class).orElse(null);
    if (bounds != null) {
      return Range.of(bounds.min(), bounds.max(), metric + " has a fixed range");
    }
    return switch (known.type()) {
      case FLAG -> Range.of(0, 1, metric + " is 0 or 1");
      case COUNTER, GAUGE, COUNT -> Range.of(0, Range.INFINITY, metric + " is never negative");
      case UNKNOWN ->
          context.isCounter(selector)
              ? Range.of(0, Range.INFINITY, "a counter is never negative")
              : Range.ALL;
    };
  }

  private Range record(List<Rule> writers) {
    Range range = recorded.get(writers);
    if (range == null) {
      recorded.put(writers, Range.ALL); // for rules that read their own output
      range =
          writers.stream().map(each -> of(each.expression())).reduce(Range::union).orElseThrow();
      recorded.put(writers, range);
    }
    return range;
  }

  private Range combine(Binary binary) {
    Range left = of(binary.left());
    Range right = of(binary.right());
    if (binary.operator() == BinaryOperator.OR) {
      return left.union(right);
    }
    boolean isEmpty =
        isContradiction(binary)
            || (binary.operator() == BinaryOperator.AND
                && (right.isEmpty() || MatchingCheck.flaw(binary, context).isPresent()));
    return isEmpty ? Range.EMPTY : left;
  }

  /** Whether {@code and} or {@code unless} removes every series of an operand that has some. */
  boolean isContradiction(Binary binary) {
    Range left = of(binary.left());
    Range right = of(binary.right());
    if (binary.operator() == BinaryOperator.OR || left.isEmpty() || right.isEmpty()) {
      return false;
    }
    Expr base = Comparison.unfiltered(binary.left());
    Expr other = Comparison.unfiltered(binary.right());
    boolean isSame = base.equals(other);
    if (binary.operator() == BinaryOperator.AND) {
      return isSame
          && (ExprTrees.matchesAllLabels(binary) || LabelSet.of(base).isEmpty())
          && left.filter(BinaryOperator.EQUAL, right).isEmpty();
    }
    boolean matchesAnySeries = binary.matching().isOn() && binary.matching().labels().isEmpty();
    return isSame
        ? passes(left, binary.right())
        : matchesAnySeries
            && ExprTrees.isCall(other, List.of("vector"))
            && passes(of(other), binary.right());
  }

  /** Whether all values of a range pass the comparisons around an expression. */
  private boolean passes(Range range, Expr filtered) {
    return Comparison.filtering(filtered)
        .map(
            each ->
                !ExprTrees.isVector(each.threshold())
                    && range.alwaysPasses(each.operator(), of(each.threshold()))
                    && passes(range, each.operand()))
        .orElse(true);
  }

  private Range calculate(Binary binary) {
    Range left = of(binary.left());
    Range right = of(binary.right());
    if (left.isEmpty() || right.isEmpty() || MatchingCheck.flaw(binary, context).isPresent()) {
      return Range.EMPTY;
    }
    return switch (binary.operator()) {
      case ADD -> left.plus(right);
      case SUBTRACT -> subtract(binary, left, right);
      case MULTIPLY -> left.times(right);
      case DIVIDE -> ratios.quotient(binary);
      case MODULO, POWER, ATAN2 -> Range.ALL;
      default -> compare(binary);
    };
  }

  private Range subtract(Binary binary, Range left, Range right) {
    if (ExprTrees.hasEqualOperands(binary)) {
      return Range.of(0, 0, "both operands are the same");
    }
    if (ratios.pairedWithItself(binary).isPresent()) {
      return Range.exactly(0).flawed();
    }
    OptionalDouble age = Timestamps.difference(binary, this);
    if (age.isPresent()) {
      return Range.exactly(age.getAsDouble()).because(Timestamps.REASON);
    }
    return ExprTrees.isCall(binary.right().withoutParens(), List.of("time"))
            && binary.left().withoutParens() instanceof VectorSelector selector
            && context.known(selector.metric()).is(Trait.Timestamp.PAST)
        ? Range.of(-Range.INFINITY, 0, selector.metric() + " is a time in the past")
        : left.plus(right.negated());
  }

  private Range compare(Binary binary) {
    Comparison comparison = Comparison.of(binary);
    boolean isStrict =
        binary.operator() == BinaryOperator.GREATER || binary.operator() == BinaryOperator.LESS;
    Range kept =
        (isStrict && ExprTrees.hasEqualOperands(binary)) || Timestamps.neverPasses(binary, this)
            ? Range.EMPTY
            : of(comparison.operand()).filter(comparison.operator(), of(comparison.threshold()));
    if (!binary.isBool()) {
      return kept;
    }
    return kept.isEmpty()
        ? Range.exactly(0).flawed()
        : Range.of(0, 1, "a comparison with bool is 0 or 1");
  }
}
