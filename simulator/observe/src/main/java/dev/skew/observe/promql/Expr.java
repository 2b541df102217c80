package dev.skew.observe.promql;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A PromQL expression. Equality is structural and ignores source positions. */
public sealed interface Expr {

  Span span();

  /** Returns the direct subexpressions in source order. */
  default List<Expr> children() {
    return List.of();
  }

  /** Whether it contains a selector. A heartbeat such as {@code vector(1)} does not. */
  default boolean readsSeries() {
    return this instanceof VectorSelector || children().stream().anyMatch(Expr::readsSeries);
  }

  /** The expression without the parentheses around it. */
  default Expr withoutParens() {
    return this instanceof Parens parens ? parens.inner().withoutParens() : this;
  }

  /** A number, or a duration as seconds. */
  record NumberLiteral(double value, Span span) implements Expr {}

  record StringLiteral(String value, Span span) implements Expr {}

  record Parens(Expr inner, Span span) implements Expr {

    @Override
    public List<Expr> children() {
      return List.of(inner);
    }
  }

  /** A unary plus or minus. */
  record Unary(boolean isNegative, Expr operand, Span span) implements Expr {

    @Override
    public List<Expr> children() {
      return List.of(operand);
    }
  }

  /**
   * A binary operation.
   *
   * @param isBool whether a comparison yields 0 and 1 instead of filtering
   * @param matching how the series of two vectors are paired
   */
  record Binary(
      BinaryOperator operator, Expr left, Expr right, boolean isBool, Matching matching, Span span)
      implements Expr {

    @Override
    public List<Expr> children() {
      return List.of(left, right);
    }

    public Binary withOperands(Expr otherLeft, Expr otherRight) {
      return new Binary(operator, otherLeft, otherRight, isBool, matching, span);
    }

    /** The same operands under another operator, without {@code bool}. */
    public Binary withOperator(BinaryOperator other) {
      return new Binary(other, left, right, false, matching, span);
    }

    public Binary withBool(boolean hasModifier) {
      return new Binary(operator, left, right, hasModifier, matching, span);
    }

    public Binary withMatching(Matching other) {
      return new Binary(operator, left, right, isBool, other, span);
    }
  }

  /**
   * An aggregation.
   *
   * @param parameter the k of topk, the quantile, or the label of count_values
   */
  record Aggregate(
      AggregateOperator operator,
      Expr operand,
      @Nullable Expr parameter,
      Grouping grouping,
      Span span)
      implements Expr {

    @Override
    public List<Expr> children() {
      return parameter == null ? List.of(operand) : List.of(parameter, operand);
    }
  }

  record Call(Signature function, List<Expr> arguments, Span span) implements Expr {

    public Call {
      arguments = List.copyOf(arguments);
    }

    @Override
    public List<Expr> children() {
      return arguments;
    }
  }

  /**
   * An instant vector selector.
   *
   * @param metric the name before the braces; may be empty
   * @param matchers the matchers in the braces
   */
  record VectorSelector(String metric, List<LabelMatcher> matchers, Shift shift, Span span)
      implements Expr {

    public VectorSelector {
      matchers = List.copyOf(matchers);
    }

    /** Returns the matchers, including one for the metric name. */
    public List<LabelMatcher> allMatchers() {
      if (metric.isEmpty()) {
        return matchers;
      }
      List<LabelMatcher> all = new ArrayList<>(matchers);
      all.add(LabelMatcher.equal(Labels.NAME, metric));
      return all;
    }

    public VectorSelector with(Shift other) {
      return new VectorSelector(metric, matchers, other, span);
    }

    public VectorSelector withMatchers(List<LabelMatcher> others) {
      return new VectorSelector(metric, others, shift, span);
    }

    /** A copy with one more matcher, after the others. */
    public VectorSelector narrowedBy(LabelMatcher matcher) {
      return withMatchers(Stream.concat(matchers.stream(), Stream.of(matcher)).toList());
    }
  }

  /** A range vector selector, with the modifiers of its vector selector. */
  record MatrixSelector(VectorSelector vector, long rangeMillis, Span span) implements Expr {

    @Override
    public List<Expr> children() {
      return List.of(vector);
    }
  }

  /**
   * A subquery, which evaluates an expression over a time range.
   *
   * @param stepMillis the resolution; 0 for the engine's default
   */
  record Subquery(Expr inner, long rangeMillis, long stepMillis, Shift shift, Span span)
      implements Expr {

    @Override
    public List<Expr> children() {
      return List.of(inner);
    }
  }

  /**
   * A {@code by} or {@code without} clause.
   *
   * @param isWithout whether the listed labels are excluded
   */
  record Grouping(List<String> labels, boolean isWithout) {

    static final Grouping ALL = new Grouping(List.of(), /* isWithout= */ false);

    public Grouping {
      labels = List.copyOf(labels);
    }

    /** Whether series that differ in a label fall into different groups. */
    public boolean keeps(String label) {
      return labels.contains(label) != isWithout;
    }
  }

  /**
   * The vector matching of a binary operation.
   *
   * @param isOn true for {@code on}, false for {@code ignoring}
   * @param included labels that are copied from the "one" side to the "many" side
   */
  record Matching(boolean isOn, List<String> labels, Many many, List<String> included) {

    /** One-to-one matching on all labels. */
    static final Matching DEFAULT = new Matching(false, List.of(), Many.NONE, List.of());

    public Matching {
      labels = List.copyOf(labels);
      included = List.copyOf(included);
    }

    /** The "many" side, from {@code group_left} or {@code group_right}. */
    public enum Many {
      NONE,
      LEFT,
      RIGHT
    }

    /** Whether two series must agree in a label to be paired. */
    public boolean compares(String label) {
      return labels.contains(label) == isOn;
    }

    boolean isDefault() {
      return !isOn && labels.isEmpty() && many == Many.NONE;
    }
  }

  /**
   * The {@code offset} and {@code @} modifiers.
   *
   * @param offsetMillis how far back to look
   * @param at the fixed time to which the offset applies, if any
   */
  record Shift(long offsetMillis, @Nullable At at) {

    public static final Shift NONE = new Shift(0, null);

    boolean isNone() {
      return offsetMillis == 0 && at == null;
    }

    /** The argument of an {@code @} modifier. */
    public sealed interface At {}

    /** Milliseconds since the epoch. */
    public record Instant(long millis) implements At {}

    /** The start or end of the query range. */
    public enum Bound implements At {
      START,
      END
    }
  }
}
