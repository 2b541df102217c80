package dev.skew.observe.alert;

import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Evaluates a rule group and keeps its state between evaluations ({@code rules/group.go}). */
final class GroupEvaluator {

  private final RuleGroup group;
  private final RuleQuerier queries;
  private final List<SingleRuleEvaluator> rules = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private OptionalLong lastMillis = OptionalLong.empty();
  private long nextMillis;

  /**
   * @param startMillis the earliest evaluation time
   */
  GroupEvaluator(RuleGroup group, RuleSetup setup, long startMillis) {
    this.group = group;
    this.queries = new RuleQuerier(setup.engine(), setup.source());
    this.nextMillis = firstMillis(group, setup.phases(), startMillis);
    for (Rule rule : group.rules()) {
      rules.add(SingleRuleEvaluator.of(rule, group, setup));
      errors.add("");
    }
  }

  /** Returns the group's first evaluation time at or after {@code startMillis}. */
  static long firstMillis(RuleGroup group, Phases phases, long startMillis) {
    long interval = group.intervalMillis();
    long phase = Math.floorMod(phases.phaseMillis(group), interval);
    return startMillis + Math.floorMod(phase - startMillis, interval);
  }

  RuleGroup group() {
    return group;
  }

  List<SingleRuleEvaluator> rules() {
    return rules;
  }

  /** Returns the error of a rule's last evaluation, or an empty string. */
  String error(int rule) {
    return errors.get(rule);
  }

  /** Returns the time of the last evaluation, if any. */
  OptionalLong lastMillis() {
    return lastMillis;
  }

  long nextMillis() {
    return nextMillis;
  }

  /**
   * Evaluates the latest due slot, skipping any missed ones. A server that is down forgets its
   * alerts instead.
   */
  void evaluate(long atMillis, boolean isDown, TransitionSink sink) {
    long interval = group.intervalMillis();
    long slot = nextMillis + Math.floorDiv(atMillis - nextMillis, interval) * interval;
    nextMillis = slot + interval;
    if (isDown) {
      rules.forEach(each -> each.forget(slot, sink));
      return;
    }
    lastMillis = OptionalLong.of(slot);
    for (int i = 0; i < rules.size(); i++) {
      errors.set(i, evaluate(rules.get(i), slot, sink));
    }
  }

  private String evaluate(SingleRuleEvaluator evaluator, long slot, TransitionSink sink) {
    try {
      List<Sample> result =
          queries.at(evaluator.rule().expression(), slot - group.queryOffsetMillis());
      evaluator.evaluate(slot, result, sink);
      return "";
    } catch (PromqlException | RuleException e) {
      sink.failed(evaluator.rule(), slot, String.valueOf(e.getMessage()));
      return String.valueOf(e.getMessage());
    }
  }
}
