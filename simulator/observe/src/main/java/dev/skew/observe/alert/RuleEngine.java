package dev.skew.observe.alert;

import java.util.ArrayList;
import java.util.List;

/**
 * Evaluates rules incrementally, on the schedule of Prometheus. It has no clock: the caller invokes
 * {@link #evaluate(long)} at {@link #nextEvaluationMillis}.
 */
public final class RuleEngine {

  private final List<GroupEvaluator> groups = new ArrayList<>();
  private long nextMillis;
  private Downtime downtime;

  /**
   * Creates an engine. Like promtool, and unlike a starting server, it writes {@code ALERTS} from
   * the first evaluation.
   *
   * @param startMillis the earliest evaluation time
   */
  public RuleEngine(List<RuleGroup> groups, RuleSetup setup, long startMillis) {
    groups.forEach(each -> this.groups.add(new GroupEvaluator(each, setup, startMillis)));
    this.nextMillis = firstDueMillis();
    this.downtime = setup.downtime();
  }

  /** Replaces the downtime of the setup, in a run that is still in progress. */
  public void setDowntime(Downtime soFar) {
    downtime = soFar;
  }

  /** Returns when the next group is due, or {@link Long#MAX_VALUE} if there are no groups. */
  public long nextEvaluationMillis() {
    return nextMillis;
  }

  private long firstDueMillis() {
    return groups.stream().mapToLong(GroupEvaluator::nextMillis).min().orElse(Long.MAX_VALUE);
  }

  /**
   * Evaluates the due groups in order.
   *
   * @param atMillis not before the previous evaluation
   * @return the transitions, ordered by group, rule and labels
   */
  public List<AlertTransition> evaluate(long atMillis) {
    List<AlertTransition> transitions = new ArrayList<>();
    evaluate(atMillis, (rule, transition) -> transitions.add(transition));
    return transitions;
  }

  /** Evaluates the due groups in order, and passes each transition with its rule to a sink. */
  public void evaluate(long atMillis, TransitionSink sink) {
    for (GroupEvaluator each : groups) {
      if (each.nextMillis() <= atMillis) {
        each.evaluate(atMillis, downtime.isDown(Downtime.Server.PROMETHEUS, atMillis), sink);
      }
    }
    nextMillis = firstDueMillis();
  }

  /** Returns the status of every rule after its last evaluation, in group order. */
  public List<RuleStatus> statuses() {
    List<RuleStatus> statuses = new ArrayList<>();
    for (GroupEvaluator group : groups) {
      for (int i = 0; i < group.rules().size(); i++) {
        SingleRuleEvaluator evaluator = group.rules().get(i);
        List<RuleStatus.Alert> alerts =
            evaluator instanceof AlertingRuleEvaluator alerting ? alerting.active() : List.of();
        statuses.add(
            new RuleStatus(
                group.group(), evaluator.rule(), group.lastMillis(), group.error(i), alerts));
      }
    }
    return statuses;
  }
}
