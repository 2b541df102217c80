package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes operands of which one is a part of the other, such as errors and all requests. */
record Ratios(LintContext context, RangeAnalysis ranges, Health health) {

  private static final int MAX_RULES_DEEP = 4;

  /** What is assumed about requests, to find out when a condition on their status holds. */
  enum Health {
    UNKNOWN,
    ALL_SUCCEED,
    ALL_FAIL
  }

  /**
   * The proof that one operand is a part of another.
   *
   * @param narrowing the matchers that only the part has
   * @param isWhole whether each series of the part is matched with an identical series
   */
  record Part(List<LabelMatcher> narrowing, boolean isWhole) {

    private Part smaller() {
      return new Part(narrowing, /* isWhole= */ false);
    }
  }

  Range quotient(Binary division) {
    if (ExprTrees.matchesAllLabels(division)) {
      return quotient(division.left(), division.right());
    }
    return regrouped(division)
        .flatMap(left -> part(left, division.right(), 0))
        .filter(part -> ranges.of(division.right()).min() >= 0)
        .map(this::share)
        .orElseGet(() -> ranges.of(division.left()).dividedBy(ranges.of(division.right())));
  }

  private Range quotient(Expr dividend, Expr divisor) {
    Optional<Part> part = part(dividend, withoutGuard(divisor), 0);
    Optional<Part> inverse = part(divisor, dividend, 0);
    if (dividend.withoutParens().equals(divisor.withoutParens())) {
      return Range.of(1, 1, "both operands are the same");
    }
    if (part(dividend, divisor, 0).or(() -> inverse).filter(Part::isWhole).isPresent()) {
      return Range.exactly(1).flawed();
    }
    if (ranges.of(dividend).min() >= 0 && ranges.of(divisor).min() >= 0) {
      if (part.isPresent()) {
        Range share = share(part.get());
        return ranges.of(dividend).isFlawed() ? flawedShare(dividend, share) : share;
      }
      if (inverse.isPresent()) {
        return Range.of(1, Range.INFINITY, "the divisor is a part of the dividend");
      }
    }
    return distribute(dividend, divisor)
        .orElseGet(() -> ranges.of(dividend).dividedBy(ranges.of(divisor)));
  }

  /** A part that selects nothing is left with its default of 0. */
  private Range flawedShare(Expr dividend, Range share) {
    return (ranges.of(dividend).max() == 0 ? Range.exactly(0) : share).flawed();
  }

  /** Divides each term of {@code 100 * a} or {@code a - b}. */
  private Optional<Range> distribute(Expr dividend, Expr divisor) {
    if (!(dividend.withoutParens() instanceof Binary terms)) {
      return Optional.empty();
    }
    Expr left = terms.left();
    Expr right = terms.right();
    if (terms.operator() == BinaryOperator.MULTIPLY
        && ExprTrees.isVector(left) != ExprTrees.isVector(right)) {
      return Optional.of(
          ExprTrees.isVector(left)
              ? quotient(left, divisor).times(ranges.of(right))
              : quotient(right, divisor).times(ranges.of(left)));
    }
    if ((terms.operator() != BinaryOperator.ADD && terms.operator() != BinaryOperator.SUBTRACT)
        || !ExprTrees.matchesAllLabels(terms)) {
      return Optional.empty();
    }
    Range first = quotient(left, divisor);
    Range second = quotient(right, divisor);
    Range sum = first.plus(terms.operator() == BinaryOperator.ADD ? second : second.negated());
    return Optional.of(first.isExact() ? sum.because(second.basis(), second.reason()) : sum);
  }

  private Range share(Part part) {
    Range range =
        Range.ALL
            .to(0, 1)
            .because(Range.Basis.PART_OF_WHOLE, "the ratio divides a part by its whole");
    Selectors.Outcome outcome =
        part.narrowing().size() == 1
            ? Selectors.outcome(part.narrowing().get(0))
            : Selectors.Outcome.ANY;
    if (health == Health.UNKNOWN || outcome == Selectors.Outcome.ANY) {
      return range;
    }
    int value = (outcome == Selectors.Outcome.FAILURE) == (health == Health.ALL_FAIL) ? 1 : 0;
    return range.to(value, value);
  }

  /**
   * The narrower operand of a ratio or difference, if matching pairs its series with themselves.
   */
  Optional<Part> pairedWithItself(Binary binary) {
    boolean isRatio = binary.operator() == BinaryOperator.DIVIDE;
    if ((!isRatio && binary.operator() != BinaryOperator.SUBTRACT)
        || !ExprTrees.matchesAllLabels(binary)) {
      return Optional.empty();
    }
    Expr left = isRatio ? ExprTrees.withoutFactor(binary.left()) : binary.left();
    return part(left, binary.right(), 0)
        .or(() -> part(binary.right(), left, 0))
        .filter(Part::isWhole);
  }

  /** The dividend under the coarser grouping of the divisor, with which it is matched. */
  private static Optional<Expr> regrouped(Binary division) {
    return division.left().withoutParens() instanceof Aggregate part
            && division.right().withoutParens() instanceof Aggregate whole
            && !whole.grouping().isWithout()
            && whole.grouping().labels().stream()
                .allMatch(name -> ExprTrees.keeps(part, name) && division.matching().compares(name))
        ? Optional.of(
            new Aggregate(part.operator(), part.operand(), null, whole.grouping(), part.span()))
        : Optional.empty();
  }

  /** Removes a protection against division by zero. */
  private static Expr withoutGuard(Expr divisor) {
    Expr bare = Comparison.unfiltered(divisor);
    return ExprTrees.isCall(bare, List.of("clamp_min"))
        ? bare.children().get(0).withoutParens()
        : bare;
  }

  private Optional<Part> part(Expr smaller, Expr larger, int rulesDeep) {
    Expr part = smaller.withoutParens();
    Expr whole = larger.withoutParens();
    if (part instanceof Binary binary && isFilterOrDefault(binary)) {
      return part(Comparison.of(binary).operand(), whole, rulesDeep).map(Part::smaller);
    }
    if (whole instanceof Binary sum
        && sum.operator() == BinaryOperator.ADD
        && ExprTrees.matchesAllLabels(sum)
        && sum.children().stream().allMatch(each -> ranges.of(each).min() >= 0)) {
      return part(part, sum.left(), rulesDeep)
          .or(() -> part(part, sum.right(), rulesDeep))
          .map(found -> new Part(List.of(), /* isWhole= */ false));
    }
    if (part instanceof Aggregate one && whole instanceof Aggregate other) {
      return part(one, other, rulesDeep);
    }
    if (part instanceof Call one && whole instanceof Call other) {
      return ExprTrees.isCall(one, CounterCheck.RATES)
              && one.function().equals(other.function())
              && one.arguments().get(0) instanceof MatrixSelector first
              && other.arguments().get(0) instanceof MatrixSelector second
              && first.rangeMillis() == second.rangeMillis()
          ? subset(first.vector(), second.vector())
          : Optional.empty();
    }
    return part instanceof VectorSelector one && whole instanceof VectorSelector other
        ? subset(one, other).or(() -> recordedPart(one, other, rulesDeep))
        : Optional.empty();
  }

  private boolean isFilterOrDefault(Binary binary) {
    return binary.operator() == BinaryOperator.OR
        ? ranges.of(binary.right()).abs().max() == 0
        : Comparison.filtering(binary).isPresent();
  }

  private Optional<Part> part(Aggregate part, Aggregate whole, int rulesDeep) {
    boolean isGroupedAlike =
        part.grouping().isWithout() == whole.grouping().isWithout()
            && new HashSet<>(part.grouping().labels())
                .equals(new HashSet<>(whole.grouping().labels()));
    boolean isComparable =
        switch (whole.operator()) {
          case SUM, MAX -> part.operator() == whole.operator();
          case COUNT ->
              part.operator() == AggregateOperator.COUNT
                  || (part.operator() == AggregateOperator.SUM
                      && ranges.of(part.operand()).max() <= 1);
          default -> false;
        };
    if (!isGroupedAlike || !isComparable) {
      return Optional.empty();
    }
    return part(part.operand(), whole.operand(), rulesDeep)
        .filter(found -> whole.operator() != AggregateOperator.COUNT || hasSameMetric(part, whole))
        .map(
            found ->
                part.operator() == whole.operator()
                        && found.narrowing().stream()
                            .allMatch(each -> ExprTrees.keeps(part, each.name()))
                    ? found
                    : found.smaller());
  }

  /** Smaller values say nothing about the number of series. */
  private static boolean hasSameMetric(Expr one, Expr other) {
    return Stream.of(one, other)
            .flatMap(each -> ExprTrees.walk(each, VectorSelector.class))
            .map(VectorSelector::metric)
            .distinct()
            .count()
        == 1;
  }

  private Optional<Part> subset(VectorSelector part, VectorSelector whole) {
    boolean isSame = part.metric().equals(whole.metric());
    boolean isBucket =
        part.metric().endsWith("_bucket")
            && Selectors.fixedValue(part.matchers(), "le").isPresent()
            && (isSame
                ? Selectors.fixedValue(whole.matchers(), "le").equals(Optional.of("+Inf"))
                : whole.metric().equals(part.metric().replaceFirst("_bucket$", "_count")));
    boolean isLimited =
        !isSame && context.known(part.metric()).is(new Trait.Within(whole.metric()));
    if (whole.metric().isEmpty()
        || !(isSame || isBucket || isLimited)
        || !part.shift().equals(whole.shift())
        || !whole.matchers().stream()
            .allMatch(
                each ->
                    (isBucket && each.name().equals("le"))
                        || Selectors.implies(part.matchers(), each))) {
      return Optional.empty();
    }
    List<LabelMatcher> narrowing =
        part.matchers().stream()
            .filter(each -> !Selectors.implies(whole.matchers(), each))
            .toList();
    return Optional.of(
        isSame && !isBucket
            ? new Part(narrowing, !narrowing.isEmpty())
            : new Part(List.of(), /* isWhole= */ false));
  }

  private Optional<Part> recordedPart(VectorSelector part, VectorSelector whole, int rulesDeep) {
    List<Rule> parts = context.recordingRules().writersOf(part);
    List<Rule> wholes = context.recordingRules().writersOf(whole);
    return rulesDeep < MAX_RULES_DEEP
            && parts.size() == 1
            && wholes.size() == 1
            && !part.metric().equals(whole.metric())
            && part.matchers().equals(whole.matchers())
            && part.shift().equals(whole.shift())
        ? part(parts.get(0).expression(), wholes.get(0).expression(), rulesDeep + 1)
            .map(Part::smaller)
        : Optional.empty();
  }
}
