package dev.skew.history.backtest;

import dev.skew.judge.evidence.RuleEpisodes;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides when a rule counts as tested, so that missing data is not mistaken for a quiet rule. */
record RuleAssessor(
    History history, DataCoverage coverage, HistoryReplay replay, RuleScopes scopes) {
  /** A rule with data for a smaller fraction of the range is only partly tested. */
  private static final double MIN_TESTED_RATIO = 0.9;

  RuleResult assess(Rule.Alerting rule) {
    DataCoverage.Inputs inputs = coverage.of(rule);
    if (!inputs.refusals().isEmpty()) {
      return refused(rule, inputs.refusals());
    }
    RuleLog log = replay.log(rule);
    List<String> reasons = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    inputs.missing().forEach(selector -> reasons.add("no data for " + selector));
    TimeRanges usable =
        inputs.times().minus(history.gaps()).minus(history.incomplete()).minus(inputs.partial());
    for (Rule each :
        Stream.concat(Stream.of(rule), inputs.sources().stream()).distinct().toList()) {
      RuleLog source = replay.log(each);
      if (!source.failed().isEmpty()) {
        errors.add(source.firstError());
        reasons.add("evaluation of " + each.name() + " failed: " + source.firstError());
        // The time before the first evaluation of a period is not tested either.
        usable = usable.minus(source.failed().shift(-replay.group(each).intervalMillis(), 0));
      }
    }
    TimeRanges tested = usable.intersect(history.range());
    List<Firing> firings = log.firings();
    if (firings.isEmpty() && !tested.isEmpty()) {
      Optional<String> reason = whyCannotFire(rule, inputs, usable);
      if (reason.isPresent()) {
        reasons.add(reason.get());
        tested = TimeRanges.NONE;
      }
    }
    double ratio = (double) tested.millis() / history.range().millis();
    if (firings.stream()
        .anyMatch(each -> inputs.partial().contains(each.range().fromMillis() + 1))) {
      reasons.add("it fired on a partial response of the server, which may be the cause");
    }
    if (ratio < MIN_TESTED_RATIO && (reasons.isEmpty() || ratio > 0)) {
      reasons.add("complete data for " + (int) (100 * ratio) + " % of the range");
    }
    Optional<DataLoss> loss = DataLoss.of(rule, coverage, history);
    loss.ifPresent(each -> reasons.add(each.description()));
    RuleEpisodes episodes = scopes.episodesOf(rule);
    TimeRanges evidence = tested.minus(episodes.of(Labels.EMPTY).times());
    return new RuleResult(
        replay.group(rule),
        rule,
        firings,
        episodes,
        log.pending(),
        tested,
        evidence,
        List.copyOf(reasons),
        errors.stream().findFirst(),
        loss);
  }

  private RuleResult refused(Rule.Alerting rule, List<String> reasons) {
    TimeRanges never = TimeRanges.NONE;
    return new RuleResult(
        replay.group(rule),
        rule,
        List.of(),
        scopes.episodesOf(rule),
        never,
        never,
        never,
        reasons,
        Optional.empty(),
        Optional.empty());
  }

  /** Why the rule could not have fired, whatever the values of its series. */
  private Optional<String> whyCannotFire(
      Rule.Alerting rule, DataCoverage.Inputs inputs, TimeRanges usable) {
    long interval = replay.group(rule).intervalMillis();
    if (usable.shift(rule.forMillis(), 0).intersect(history.range()).isEmpty()) {
      return Optional.of(
          "no continuous data for as long as 'for: " + Durations.format(rule.forMillis()) + "'");
    }
    TimeRanges times =
        usable.intersect(
            new TimeRange(history.range().fromMillis() - interval, history.range().toMillis()));
    Predicate<Expr> isEmpty = each -> replay.query(rule, each, times).allMatch(Samples::isEmpty);
    return emptyOperand(rule.expression(), inputs, isEmpty)
        .map(PromqlEngine::format)
        .map(operand -> operand + " never returns a value; check its labels and range windows");
  }

  /** Finds a required operand that is always empty although it has no condition. */
  private static Optional<Expr> emptyOperand(
      Expr expression, DataCoverage.Inputs inputs, Predicate<Expr> isEmpty) {
    if (PromqlEngine.typeOf(expression) != ValueType.VECTOR || DataCoverage.isAbsent(expression)) {
      return Optional.empty();
    }
    if (!filters(expression) && !readsFilteredOutput(expression, inputs.sources())) {
      return Optional.of(expression).filter(isEmpty);
    }
    List<Optional<Expr>> operands =
        expression.children().stream().map(each -> emptyOperand(each, inputs, isEmpty)).toList();
    Optional<Expr> first = operands.stream().flatMap(Optional::stream).findFirst();
    if (!(expression instanceof Expr.Binary binary)) {
      return first;
    }
    if (binary.operator() == BinaryOperator.UNLESS) {
      return operands.get(0);
    }
    if (binary.operator() == BinaryOperator.OR) {
      return operands.stream().allMatch(Optional::isPresent) ? first : Optional.empty();
    }
    if (first.isEmpty() && binary.operator().isComparison() && !binary.isBool()) {
      // With the bool modifier, a comparison is empty only if its operands do not match.
      Expr matched = binary.withBool(true);
      boolean isUnconditional =
          !filters(matched) && !readsFilteredOutput(matched, inputs.sources());
      return Optional.of(expression).filter(each -> isUnconditional && isEmpty.test(matched));
    }
    return first;
  }

  private static boolean filters(Expr expression) {
    return DataCoverage.isAbsent(expression)
        || (expression instanceof Expr.Binary binary
            && (binary.operator().isSet()
                || (binary.operator().isComparison() && !binary.isBool())))
        || expression.children().stream().anyMatch(RuleAssessor::filters);
  }

  private static boolean readsFilteredOutput(Expr expression, List<Rule> sources) {
    if (expression instanceof Expr.VectorSelector selector) {
      return sources.stream()
          .filter(rule -> rule.mayFeed(selector.allMatchers()))
          .anyMatch(rule -> rule instanceof Rule.Alerting || filters(rule.expression()));
    }
    return expression.children().stream().anyMatch(each -> readsFilteredOutput(each, sources));
  }
}
