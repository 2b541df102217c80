package dev.skew.judge.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the form of an alert says about it, with the recording rules that it reads. */
public final class RuleShape {
  private static final Pattern RATIO =
      Pattern.compile("(^|[_:])(ratio|percent|utili[sz]ation)|(^|_)(up|success|cpu_usage)$");
  private static final Pattern DURATION =
      Pattern.compile("(duration|latency|rq_time|response_time)");

  private static final Set<String> TARGETS = Set.of("instance", "node", "pod");
  private static final String RATES = "i?rate|increase";
  private static final String CHANGES = RATES + "|changes|resets|i?delta|deriv|predict_linear";
  private static final String CALENDAR = "hour|minute|month|year|day_of_\\w+";

  /** What a compared value is. Only a ratio is the same at any traffic and size. */
  public enum Unit {
    RATIO,
    LATENCY,
    ABSOLUTE
  }

  private final RecordingRules recorded;
  private final Expr expression;
  private final Optional<Threshold> threshold;
  private final Expr measured;
  private final Unit unit;

  private RuleShape(Rule.Alerting rule, RecordingRules recorded) {
    this.recorded = recorded;
    this.expression = rule.expression();
    this.threshold = Threshold.in(expression);
    this.measured = threshold.map(Threshold::measured).orElse(expression);
    this.unit = unit(measured, new IdentityHashMap<>());
  }

  /** The shape of each alert of a rule set. */
  public static List<RuleShape> of(RuleSet ruleSet) {
    RecordingRules recorded = RecordingRules.of(ruleSet.groups());
    return ruleSet.alerts().stream().map(rule -> new RuleShape(rule, recorded)).toList();
  }

  public Optional<Threshold> threshold() {
    return threshold;
  }

  public Unit unit() {
    return unit;
  }

  /** Whether its threshold is a level that depends on the traffic or size of the system. */
  public boolean dependsOnLoad() {
    return unit != Unit.RATIO && !testsState();
  }

  /** Whether its threshold depends on the size of the system, which a latency does not. */
  public boolean dependsOnSize() {
    return unit == Unit.ABSOLUTE && !testsState();
  }

  /** Whether it asks if something is so, as {@code == 0} and {@code > 0} do, and not how much. */
  public boolean testsState() {
    if (threshold.isEmpty()) {
      return true;
    }
    Threshold limit = threshold.get();
    boolean isBinary = limit.value() == 0 || limit.value() == 1;
    if (limit.isUpper()) {
      return limit.value() <= 0 || (limit.value() == 1 && limit.symbol().equals(">=") && !isRate());
    }
    return isEquality() && isBinary && !isRate();
  }

  public boolean isEquality() {
    return threshold.filter(each -> each.symbol().matches("[=!]=")).isPresent();
  }

  /** Whether the value is computed from the rate of a counter. */
  public boolean isRate() {
    return calls(measured, RATES);
  }

  /** Whether the value grows with what it counts, unlike {@code 1 - errors / total}. */
  public boolean isPlainRate() {
    return isRate() && nodes(measured).noneMatch(RuleShape::isSubtraction);
  }

  /** Whether the value combines several targets, of which a fault may hit only one. */
  public boolean isPooled() {
    return nodes(measured)
        .anyMatch(
            each ->
                each instanceof Aggregate total
                    && total.grouping().isWithout()
                        == total.grouping().labels().stream().anyMatch(TARGETS::contains));
  }

  /** Whether it asks how many objects are in some state, so that one is meant to be too few. */
  public boolean countsObjects() {
    return !testsState()
        && isPooled()
        && (!calls(measured, CHANGES)
            || nodes(measured)
                .anyMatch(
                    each ->
                        each instanceof Aggregate total
                            && total.operator() == AggregateOperator.COUNT));
  }

  /** Whether it matches two vectors, which fails if a side has duplicates. */
  public boolean hasMatch() {
    return nodes(expression)
        .anyMatch(
            each ->
                each instanceof Binary match
                    && !match.operator().isSet()
                    && match.left().readsSeries()
                    && match.right().readsSeries());
  }

  /** Whether series for a part could only remove results, so that their lack hides no firing. */
  public boolean onlyExcludes(Expr part) {
    return expression instanceof Binary top
        && top.operator() == BinaryOperator.UNLESS
        && ExprTrees.walk(top.right()).anyMatch(part::equals)
        && ExprTrees.walk(top.left()).noneMatch(part::equals)
        && !calls(top.right(), "absent.*|vector")
        && ExprTrees.walk(top.right(), Binary.class)
            .noneMatch(each -> each.operator() == BinaryOperator.UNLESS);
  }

  public boolean isUnion() {
    return expression instanceof Binary top && top.operator() == BinaryOperator.OR;
  }

  public long comparisons() {
    return ExprTrees.walk(expression, Binary.class)
        .filter(each -> each.operator().isComparison())
        .count();
  }

  /** Whether it is a ratio that is multiplied by 100. */
  public boolean isPercentage() {
    return unit == Unit.RATIO
        && nodes(measured)
            .anyMatch(each -> each instanceof Expr.NumberLiteral number && number.value() == 100);
  }

  /** Whether it is the share of some events among others, for which a small threshold is usual. */
  public boolean isShareOfEvents() {
    return isRate() && nodes(measured).anyMatch(RuleShape::isRatio);
  }

  private static boolean isRatio(Expr node) {
    return node instanceof Binary binary
        && binary.operator() == BinaryOperator.DIVIDE
        && binary.left().readsSeries()
        && binary.right().readsSeries();
  }

  /** The 1 or 100 that a used share is subtracted from, if the value is such a remainder. */
  public Optional<Double> whole() {
    return nodes(measured)
        .filter(each -> isSubtraction(each) && !looksBack())
        .map(each -> each.children().get(0))
        .flatMap(
            each ->
                each instanceof Expr.NumberLiteral number
                    ? Stream.of(number.value())
                    : Stream.empty())
        .filter(each -> each == 1 || each == 100)
        .findFirst();
  }

  /** Whether it divides a counter by itself, per second on one side only. */
  public boolean mixesUnits() {
    return isUnscaledRatio()
        && nodes(measured)
            .filter(RuleShape::isRatio)
            .map(Expr::children)
            .filter(
                sides ->
                    ExpressionTraits.metrics(sides.get(0))
                        .equals(ExpressionTraits.metrics(sides.get(1))))
            .anyMatch(
                sides ->
                    calls(sides.get(0), "i?rate") != calls(sides.get(1), "i?rate")
                        && !countsSeries(sides.get(1)));
  }

  /** Whether the value is the number of series, whatever their values. */
  public boolean countsSeries() {
    return countsSeries(measured);
  }

  private boolean countsSeries(Expr node) {
    return node instanceof Aggregate count
        && count.operator() == AggregateOperator.COUNT
        && nodes(count).noneMatch(Binary.class::isInstance);
  }

  public boolean isUnscaledRatio() {
    return unit == Unit.RATIO && nodes(measured).noneMatch(Expr.NumberLiteral.class::isInstance);
  }

  private static boolean isSubtraction(Expr node) {
    return node instanceof Binary binary && binary.operator() == BinaryOperator.SUBTRACT;
  }

  public boolean isQuantile() {
    return calls(measured, "histogram_quantile");
  }

  public boolean dependsOnCalendar() {
    return calls(expression, CALENDAR);
  }

  /** Whether it reports events or a change, so that it is meant to resolve by itself. */
  public boolean reportsEvents() {
    boolean isRecency =
        calls(expression, "time") && !threshold.map(Threshold::isUpper).orElse(false);
    boolean counts = unit == Unit.ABSOLUTE && calls(expression, CHANGES);
    return !isEquality()
        && (counts || looksBack() || isRecency || calls(expression, "predict_linear"));
  }

  private boolean looksBack() {
    return nodes(expression)
        .anyMatch(each -> each instanceof VectorSelector read && read.shift().offsetMillis() > 0);
  }

  /** Whether it limits one value from both sides, as the lower of two severity tiers can. */
  public boolean isBand() {
    Map<String, Set<Boolean>> sides = new HashMap<>();
    collectSides(expression, /* isNegated= */ false, sides);
    return sides.values().stream().anyMatch(each -> each.size() == 2);
  }

  private static void collectSides(Expr node, boolean isNegated, Map<String, Set<Boolean>> sides) {
    if (node instanceof Parens parens) {
      collectSides(parens.inner(), isNegated, sides);
    } else if (node instanceof Binary set && set.operator().isSet()) {
      if (set.operator() != BinaryOperator.OR) {
        collectSides(set.left(), isNegated, sides);
        collectSides(set.right(), isNegated != (set.operator() == BinaryOperator.UNLESS), sides);
      }
    } else {
      Optional<Threshold> limit = Threshold.in(node);
      List<Boolean> found = new ArrayList<>();
      Expr value = node;
      for (; limit.isPresent(); limit = Threshold.in(value)) {
        if (!limit.get().symbol().matches("[=!]=")) {
          found.add(limit.get().isUpper() != isNegated);
        }
        value = limit.get().measured();
      }
      String text = PromqlEngine.format(value).replaceAll("[()]", "");
      sides.computeIfAbsent(text, key -> new HashSet<>()).addAll(found);
    }
  }

  /** The metrics whose current values are compared, not their rates, differences or number. */
  public Stream<String> rawMetrics() {
    boolean isDifference = nodes(measured).anyMatch(RuleShape::isSubtraction);
    return isDifference || calls(measured, CHANGES + "|count_over_time|absent.*")
        ? Stream.empty()
        : rawMetrics(measured);
  }

  private Stream<String> rawMetrics(Expr node) {
    if (node instanceof Aggregate aggregate && aggregate.operator() == AggregateOperator.COUNT) {
      return Stream.empty();
    }
    return node instanceof VectorSelector read
        ? Stream.of(read.metric())
        : node.children().stream().flatMap(this::rawMetrics);
  }

  /**
   * A recorded series has the unit on which its rules agree; otherwise its name decides.
   *
   * @param followed the units of recording rules; empty while a rule is being followed
   */
  private Unit unit(Expr node, IdentityHashMap<Rule, Optional<Unit>> followed) {
    if (node instanceof VectorSelector read) {
      Set<Unit> units = EnumSet.noneOf(Unit.class);
      for (Rule writer : recorded.writersOf(read)) {
        if (followed.putIfAbsent(writer, Optional.empty()) == null) {
          followed.put(writer, Optional.of(unit(writer.expression(), followed)));
        }
        followed.getOrDefault(writer, Optional.empty()).ifPresent(units::add);
      }
      if (units.size() == 1) {
        return units.iterator().next();
      }
      if (RATIO.matcher(read.metric()).find()) {
        return Unit.RATIO;
      }
      return DURATION.matcher(read.metric()).find() ? Unit.LATENCY : Unit.ABSOLUTE;
    }
    if (isRatio(node)) {
      return reads(node.children().get(0), ".*_sum") ? Unit.LATENCY : Unit.RATIO;
    }
    if (node instanceof Call call && call.function().name().equals("histogram_quantile")) {
      return Unit.LATENCY;
    }
    if (node instanceof Call call && call.function().name().matches("i?rate")) {
      // The seconds that one CPU or disk spends per second are a fraction.
      return reads(call, "node_.*_seconds_total") ? Unit.RATIO : Unit.ABSOLUTE;
    }
    boolean isTotal =
        node instanceof Call call
            ? call.function().name().matches("increase|changes|resets|(count|sum)_over_time")
            : node instanceof Aggregate aggregate
                && (aggregate.operator() == AggregateOperator.COUNT
                    || aggregate.operator() == AggregateOperator.SUM);
    return node.children().stream()
        .filter(each -> !isTotal && each.readsSeries())
        .findFirst()
        .map(each -> unit(each, followed))
        .orElse(Unit.ABSOLUTE);
  }

  private boolean reads(Expr root, String metrics) {
    return nodes(root)
        .anyMatch(each -> each instanceof VectorSelector read && read.metric().matches(metrics));
  }

  private boolean calls(Expr root, String functions) {
    return nodes(root)
        .anyMatch(each -> each instanceof Call call && call.function().name().matches(functions));
  }

  /** The nodes of an expression and of the recording rules that it reads. */
  private Stream<Expr> nodes(Expr root) {
    return Stream.concat(Stream.of(root), recorded.readBy(root).stream().map(Rule::expression))
        .flatMap(ExprTrees::walk);
  }
}
