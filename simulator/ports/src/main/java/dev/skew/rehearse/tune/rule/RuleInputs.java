package dev.skew.rehearse.tune.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * What an alert reads and how long it needs, including the rules that it depends on.
 *
 * @param windowMillis the longest chain of ranges and offsets
 * @param intervalMillis the longest chain of evaluation intervals and query offsets
 */
public record RuleInputs(
    List<VectorSelector> selectors, long windowMillis, long forMillis, long intervalMillis) {

  static final long MAX_WINDOW_MILLIS = Scenario.MAX_HISTORY.toMillis();
  static final long MAX_DELAY_MILLIS = 3_600_000L;

  /** Why no planned run can fill its lookback or wait for its evaluations; empty if one can. */
  public Optional<String> excess() {
    return excess("its lookback of", windowMillis, MAX_WINDOW_MILLIS)
        .or(() -> excess("its evaluation delay of", intervalMillis, MAX_DELAY_MILLIS));
  }

  private static Optional<String> excess(String what, long millis, long limit) {
    return millis <= limit
        ? Optional.empty()
        : Optional.of(
            "%s %s exceeds the plan's limit of %s"
                .formatted(what, Durations.format(millis), Durations.format(limit)));
  }

  /** Follows the recording rules of a set of groups. */
  public static final class Resolver {

    private static final int MAX_DEPTH = 400;
    private static final RuleInputs NONE = new RuleInputs(List.of(), 0, 0, 0);

    private final RecordingRules recordings;
    private final IdentityHashMap<Rule, RuleGroup> groupOf = new IdentityHashMap<>();
    private final IdentityHashMap<Rule, RuleInputs> resolved = new IdentityHashMap<>();

    public Resolver(List<RuleGroup> groups) {
      recordings = RecordingRules.of(groups);
      groups.forEach(group -> group.rules().forEach(rule -> groupOf.put(rule, group)));
    }

    public RuleInputs of(Rule rule) {
      return of(rule, 0);
    }

    private RuleInputs of(Rule rule, int depth) {
      // The placeholder ends the recursion of a rule that reads its own output.
      RuleInputs known = resolved.putIfAbsent(rule, NONE);
      if (known != null) {
        return known;
      }
      RuleInputs read = of(rule.expression(), depth);
      RuleGroup group = Objects.requireNonNull(groupOf.get(rule));
      RuleInputs inputs =
          new RuleInputs(
              read.selectors,
              read.windowMillis,
              rule instanceof Rule.Alerting alert ? alert.forMillis() : 0,
              read.intervalMillis + group.intervalMillis() + group.queryOffsetMillis());
      resolved.put(rule, inputs);
      return inputs;
    }

    private RuleInputs of(Expr expression, int depth) {
      if (depth > MAX_DEPTH) {
        return NONE;
      }
      List<RuleInputs> parts = new ArrayList<>();
      for (Expr child : expression.children()) {
        parts.add(of(child, depth + 1));
      }
      if (expression instanceof VectorSelector selector) {
        parts.add(new RuleInputs(List.of(selector), 0, 0, 0));
        recordings.writersOf(selector).forEach(writer -> parts.add(of(writer, depth + 1)));
      }
      long own =
          ExpressionTraits.windowMillis(expression)
              - max(expression.children(), ExpressionTraits::windowMillis);
      return new RuleInputs(
          parts.stream().flatMap(part -> part.selectors.stream()).distinct().toList(),
          own + max(parts, RuleInputs::windowMillis),
          0,
          max(parts, RuleInputs::intervalMillis));
    }

    private static <T> long max(List<T> all, ToLongFunction<T> value) {
      return all.stream().mapToLong(value).max().orElse(0);
    }
  }
}
