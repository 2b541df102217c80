package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds operands that vector matching cannot pair. */
final class MatchingCheck implements RuleLint.Check {

  private static final List<String> ALWAYS_PRESENT = List.of("instance", "job");
  private static final Pattern SCRAPED_NAME = Pattern.compile("[a-z]\\w*");
  private static final String REMATCH = "select the same values, or match on other labels";
  private static final String REGROUP =
      "aggregate both operands by the same labels, or match on the labels that they share";

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    for (Binary binary : ExprTrees.walk(rule.expression(), Binary.class).toList()) {
      flaw(binary, findings.context())
          .map(
              flaw ->
                  flaw.replacement() != null && findings.isMatched(binary)
                      ? new Flaw(flaw.check(), flaw.reason(), REMATCH)
                      : flaw)
          .ifPresentOrElse(
              flaw -> findings.add(binary, flaw), () -> checkGrouping(binary, findings));
    }
  }

  /** Rules often group by an optional label, such as cluster, so one extra label is no proof. */
  private static void checkGrouping(Binary binary, FindingCollector findings) {
    LintContext context = findings.context();
    List<String> names =
        pairsSeries(binary) && !hasImplicitScalar(binary, context)
            ? oneSided(binary, MatchingCheck::groupedBy, context).stream()
                .filter(name -> !TargetLabelCheck.COMMON_TARGET_LABELS.contains(name))
                .toList()
            : List.of();
    if (!names.isEmpty()) {
      findings.noteLikelyEmpty(
          LintKind.NO_PARTNER,
          binary,
          "returns no result for series that have %s, which only one operand keeps"
              .formatted(String.join(", ", names)),
          REGROUP);
    }
  }

  /** Why an operation pairs no series, if that can be proved. */
  static Optional<Flaw> flaw(Binary binary, LintContext context) {
    if (!pairsSeries(binary) || hasImplicitScalar(binary, context)) {
      return Optional.empty();
    }
    List<String> names =
        oneSided(
            binary,
            operand ->
                matchers(operand, context).stream()
                    .filter(each -> !each.matches(""))
                    .map(LabelMatcher::name)
                    .toList(),
            context);
    if (names.isEmpty()
        && !unmatched(binary, groupedBy(binary.left()), binary.right(), context).isEmpty()
        && !unmatched(binary, groupedBy(binary.right()), binary.left(), context).isEmpty()) {
      names = oneSided(binary, MatchingCheck::groupedBy, context);
    }
    return names.isEmpty()
        ? conflict(binary, context)
        : Optional.of(
            new Flaw(
                LintKind.NO_PARTNER,
                "never returns a result: vector matching fails on labels that only one operand has: "
                    + String.join(", ", names),
                REGROUP));
  }

  private static Optional<Flaw> conflict(Binary binary, LintContext context) {
    List<LabelMatcher> right = matchers(binary.right(), context);
    Map<String, String> conflicts = new TreeMap<>();
    for (LabelMatcher one : matchers(binary.left(), context)) {
      right.stream()
          .filter(
              other -> binary.matching().compares(one.name()) && Selectors.contradict(one, other))
          .forEach(other -> conflicts.put(one.name(), one + " with " + other));
    }
    if (conflicts.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = List.copyOf(conflicts.keySet());
    String reason =
        "never returns a result: vector matching cannot pair "
            + String.join(", ", conflicts.values());
    Matching ignoring = new Matching(false, names, Matching.Many.NONE, List.of());
    return Optional.of(
        ExprTrees.matchesAllLabels(binary) && Collections.disjoint(names, ALWAYS_PRESENT)
            ? new Flaw(LintKind.NO_PARTNER, reason, binary.withMatching(ignoring))
            : new Flaw(LintKind.NO_PARTNER, reason, REMATCH));
  }

  private static boolean hasImplicitScalar(Binary binary, LintContext context) {
    return context.server().isVictoriaMetrics()
        && binary.children().stream().anyMatch(each -> possibleLabels(each, context).isEmpty());
  }

  private static boolean pairsSeries(Binary binary) {
    return (!binary.operator().isSet() || binary.operator() == BinaryOperator.AND)
        && ExprTrees.isVector(binary.left())
        && ExprTrees.isVector(binary.right());
  }

  /** The labels of either operand that take part in matching, and that the other cannot have. */
  private static List<String> oneSided(
      Binary binary, Function<Expr, List<String>> labels, LintContext context) {
    return Stream.concat(
            unmatched(binary, labels.apply(binary.left()), binary.right(), context).stream(),
            unmatched(binary, labels.apply(binary.right()), binary.left(), context).stream())
        .distinct()
        .toList();
  }

  private static List<String> unmatched(
      Binary binary, List<String> labels, Expr other, LintContext context) {
    if (labels.isEmpty()) {
      return labels;
    }
    LabelSet possible = possibleLabels(other, context);
    return labels.stream()
        .filter(name -> binary.matching().compares(name))
        .filter(
            name -> !possible.mayHave(name) || SelectorCheck.lacksDimension(other, name, context))
        .toList();
  }

  /** Looks through a recording rule that reads no series, such as one for office hours. */
  private static LabelSet possibleLabels(Expr operand, LintContext context) {
    if (Comparison.unfiltered(operand) instanceof VectorSelector selector) {
      List<Rule> writers = context.recordingRules().writersOf(selector);
      if (writers.size() == 1
          && writers.get(0) instanceof Rule.Recording rule
          && !rule.expression().readsSeries()) {
        return new LabelSet(rule.expression(), rule.labels().names());
      }
    }
    return LabelSet.of(operand);
  }

  private static List<String> groupedBy(Expr expression) {
    return ExprTrees.withoutFactor(Comparison.unfiltered(expression)) instanceof Aggregate aggregate
            && !aggregate.grouping().isWithout()
        ? aggregate.grouping().labels().stream().filter(LabelSet.of(aggregate)::mayHave).toList()
        : List.of();
  }

  /** Matchers that all series of an expression satisfy. */
  private static List<LabelMatcher> matchers(Expr expression, LintContext context) {
    if (expression instanceof VectorSelector selector) {
      return matchers(selector, context);
    }
    if (expression instanceof Binary binary) {
      boolean hasLeft = ExprTrees.isVector(binary.left());
      boolean keepsLabels =
          binary.operator().isSet()
              ? binary.operator() != BinaryOperator.OR
              : !pairsSeries(binary) || ExprTrees.matchesAllLabels(binary);
      return keepsLabels ? matchers(hasLeft ? binary.left() : binary.right(), context) : List.of();
    }
    if (expression instanceof Aggregate aggregate) {
      return aggregate.operator() == AggregateOperator.COUNT_VALUES
          ? List.of()
          : matchers(aggregate.operand(), context).stream()
              .filter(each -> ExprTrees.keeps(aggregate, each.name()))
              .toList();
    }
    if (expression instanceof Call call) {
      boolean keepsLabels =
          !call.function().name().matches("absent.*|label_.*|histogram_.*|scalar|vector|info");
      return keepsLabels
          ? call.arguments().stream()
              .filter(each -> PromqlEngine.typeOf(each) != ValueType.SCALAR)
              .findFirst()
              .map(each -> matchers(each, context))
              .orElse(List.of())
          : List.of();
    }
    return expression.children().isEmpty()
        ? List.of()
        : matchers(expression.children().get(0), context);
  }

  private static List<LabelMatcher> matchers(VectorSelector selector, LintContext context) {
    List<String> present = new ArrayList<>();
    if (SCRAPED_NAME.matcher(selector.metric()).matches()
        && !context.server().isPlaceholder(selector.metric())
        && context.recordingRules().count(selector.metric()) == 0) {
      present.addAll(ALWAYS_PRESENT);
    }
    context.known(selector.metric()).labels().entrySet().stream()
        .filter(each -> !each.getValue().isOptional())
        .forEach(each -> present.add(each.getKey()));
    return Stream.concat(
            present.stream()
                .filter(LabelSet.of(selector)::mayHave)
                .map(name -> LabelMatcher.of(LabelMatcher.Kind.NOT_EQUAL, name, "")),
            context.statedMatchers(selector).stream()
                .filter(each -> !each.name().equals(Labels.NAME)))
        .toList();
  }
}
