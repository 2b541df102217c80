package dev.skew.judge.verdict;

import dev.skew.judge.verdict.Verdict.Detected;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Optional;

/**
 * What a source of evidence saw a rule do.
 *
 * @param sentence one line for the report, without a capital letter or a final period
 * @param detected the faults or incidents that it fired for
 * @param missed the faults or incidents that it should have fired for
 */
public record Observation(
    Behavior behavior, String sentence, List<Detected> detected, List<String> missed) {

  /** Returns empty unless the rule is a heartbeat, which is the same in every source. */
  public static Optional<Observation> ofHeartbeat(Rule.Alerting rule) {
    return rule.isHeartbeat()
        ? Optional.of(Behavior.HEARTBEAT.seen("a heartbeat, which fires by design"))
        : Optional.empty();
  }

  public Observation detecting(List<Detected> faults) {
    return new Observation(behavior, sentence, faults, missed);
  }

  public Observation missing(List<String> faults) {
    return new Observation(behavior, sentence, detected, faults);
  }

  public Observation withRemark(String remark) {
    return new Observation(behavior, sentence + "; " + remark, detected, missed);
  }
}
