package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds binary operations with unintended precedence, or that pair each series with itself. */
final class OperandCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    for (Binary binary : ExprTrees.walk(rule.expression(), Binary.class).toList()) {
      checkPrecedence(binary, findings);
      checkSubtractedPart(binary, findings);
      findings
          .context()
          .ranges()
          .ratios()
          .pairedWithItself(binary)
          .ifPresent(part -> reportOwnPartner(rule, binary, part, findings));
    }
  }

  /**
   * {@code a - b / a} means {@code a - (b / a)}, which is almost always a bug. A percentage has a
   * factor before or after it.
   */
  private static void checkPrecedence(Binary binary, FindingCollector findings) {
    if (binary.operator() != BinaryOperator.SUBTRACT
        || !(withoutFactorAfter(binary.right()) instanceof Binary ratio)
        || !ExprTrees.isDivision(ratio)
        || !ratio.right().readsSeries()) {
      return;
    }
    Expr divisor = ratio.right().withoutParens();
    Expr whole =
        divisor.equals(binary.left().withoutParens())
            ? binary.left()
            : ExprTrees.withoutFactor(binary.left());
    if (divisor.equals(whole.withoutParens())) {
      Binary difference = ExprEdits.binary(whole, BinaryOperator.SUBTRACT, ratio.left());
      Binary share = ExprEdits.binary(difference, BinaryOperator.DIVIDE, ratio.right());
      Expr scaled = ExprEdits.replace(binary.right(), ratio, share);
      findings.add(
          LintKind.PRECEDENCE,
          Effect.NONE,
          binary,
          "division binds tighter than subtraction: a - b / a means a - (b / a)",
          findings.replacing(binary, ExprEdits.replace(binary.left(), whole, scaled)));
    }
  }

  /** Keeps parentheses, because they show that the order is intended. */
  private static Expr withoutFactorAfter(Expr expression) {
    return expression instanceof Binary product
            && product.operator() == BinaryOperator.MULTIPLY
            && !ExprTrees.isVector(product.right())
        ? product.left()
        : expression;
  }

  /**
   * A rule that subtracts some series of a metric from all of them has no result while that part is
   * empty. It is always empty if it is selected by a label that the exporter lacks, unless
   * relabeling adds that label.
   */
  private static void checkSubtractedPart(Binary binary, FindingCollector findings) {
    Expr.VectorSelector whole = summed(binary.left());
    Expr.VectorSelector part = summed(binary.right());
    if (binary.operator() != BinaryOperator.SUBTRACT
        || whole == null
        || part == null
        || !whole.metric().equals(part.metric())
        || findings.cannotFire()) {
      return;
    }
    KnownMetric known = findings.context().known(part.metric());
    part.matchers().stream()
        .filter(each -> !each.matches(""))
        .map(LabelMatcher::name)
        .filter(
            name ->
                !known.has(KnownMetric.Property.OTHER_LABELS)
                    && !known.labels().containsKey(name)
                    && !name.equals("le"))
        .filter(name -> whole.matchers().stream().noneMatch(each -> each.name().equals(name)))
        .filter(name -> !findings.context().mayBeAddedByDeployment(name))
        .findFirst()
        .ifPresent(
            name ->
                findings.addLikelyEmpty(
                    LintKind.NO_SUCH_LABEL,
                    part,
                    "subtracts an empty vector and so has no result, unless relabeling gives %s the label %s"
                        .formatted(part.metric(), name),
                    "select by a label that the metric has, and add \"or vector(0)\" to the part that is subtracted"));
  }

  private static Expr.@Nullable VectorSelector summed(Expr operand) {
    return operand.withoutParens() instanceof Aggregate sum
        ? ExprTrees.selected(sum.operand())
        : null;
  }

  private static void reportOwnPartner(
      Rule rule, Binary binary, Ratios.Part part, FindingCollector findings) {
    boolean isRatio = ExprTrees.isDivision(binary);
    List<String> narrowing = part.narrowing().stream().map(LabelMatcher::name).distinct().toList();
    String labels = String.join(", ", narrowing);
    Effect otherwise = isRatio ? Effect.NOISY : Effect.NONE;
    findings.add(
        LintKind.OWN_PARTNER,
        findings.cannotFire() ? Effect.CANNOT_FIRE : otherwise,
        binary,
        "matches on %s too, so each series is paired with itself and the %s"
            .formatted(
                labels,
                isRatio ? "ratio is 1 as soon as one event is counted" : "difference is always 0"),
        summedOperands(rule, binary, narrowing, findings)
            .orElse("aggregate both operands so that they drop " + labels));
  }

  /** The rule with both operands summed, so that an aggregation around them keeps its labels. */
  private static Optional<String> summedOperands(
      Rule rule, Binary binary, List<String> narrowing, FindingCollector findings) {
    if (ExprTrees.walk(binary, Aggregate.class).findAny().isPresent()
        || findings.isMatched(binary)) {
      return Optional.empty();
    }
    Aggregate around =
        ExprTrees.walk(rule.expression(), Aggregate.class)
            .filter(each -> ExprTrees.contains(each, binary))
            .reduce((outer, inner) -> inner)
            .orElse(null);
    if (around == null) {
      return Optional.of(
          findings.replacing(binary, sumEach(binary, new Expr.Grouping(List.of(), false))));
    }
    boolean movesInward =
        around.operator() == AggregateOperator.SUM
            && around.operand().withoutParens().equals(binary)
            && narrowing.stream().noneMatch(label -> ExprTrees.keeps(around, label));
    return Optional.of(
        movesInward
            ? findings.replacing(around, sumEach(binary, around.grouping()))
            : findings.replacing(binary, sumEach(binary, new Expr.Grouping(narrowing, true))));
  }

  private static Binary sumEach(Binary binary, Expr.Grouping grouping) {
    return ExprEdits.binary(
        ExprEdits.sum(binary.left(), grouping),
        binary.operator(),
        ExprEdits.sum(binary.right(), grouping));
  }
}
