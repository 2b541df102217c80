package dev.skew.observe.alert;

import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** A group from evaluation to evaluation ({@code rules/group.go}). */
final class GroupRun {

  private final RuleGroup group;
  private final Queries queries;
  private final List<RuleRun> rules = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private OptionalLong lastMillis = OptionalLong.empty();
  private long nextMillis;

  /**
   * Before the first evaluation.
   *
   * @param startMillis no evaluation is before it
   */
  GroupRun(RuleGroup group, RuleSetup setup, long startMillis) {
    this.group = group;
    this.queries = new Queries(setup.engine(), setup.source());
    this.nextMillis = firstMillis(group, setup.phases(), startMillis);
    for (Rule rule : group.rules()) {
      rules.add(RuleRun.of(rule, group, setup));
      errors.add("");
    }
  }

  /** The first slot of a group that is not before an instant. */
  static long firstMillis(RuleGroup group, Phases phases, long startMillis) {
    long interval = group.intervalMillis();
    long phase = Math.floorMod(phases.phaseMillis(group), interval);
    return startMillis + Math.floorMod(phase - startMillis, interval);
  }

  RuleGroup group() {
    return group;
  }

  List<RuleRun> rules() {
    return rules;
  }

  /** Why a rule had no result the last time; empty where it had one. */
  String error(int rule) {
    return errors.get(rule);
  }

  /** When it was evaluated; nothing before the first time. */
  OptionalLong lastMillis() {
    return lastMillis;
  }

  long nextMillis() {
    return nextMillis;
  }

  /** Evaluates the latest slot that has come; those before it were missed. */
  void evaluate(long atMillis, TransitionSink into) {
    long interval = group.intervalMillis();
    long slot = nextMillis + Math.floorDiv(atMillis - nextMillis, interval) * interval;
    lastMillis = OptionalLong.of(slot);
    nextMillis = slot + interval;
    for (int i = 0; i < rules.size(); i++) {
      errors.set(i, evaluate(rules.get(i), slot, into));
    }
  }

  private String evaluate(RuleRun run, long slot, TransitionSink into) {
    try {
      List<Sample> result = queries.at(run.rule().expression(), slot - group.queryOffsetMillis());
      run.evaluate(slot, result, into);
      return "";
    } catch (PromqlException | RuleException e) {
      into.failed(run.rule(), slot, String.valueOf(e.getMessage()));
      return String.valueOf(e.getMessage());
    }
  }
}
