package dev.skew.history.overlay;

import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Observation;
import dev.skew.judge.verdict.Verdict.Detected;
import java.util.List;

/**
 * How a rule responds to the largest fault that it watches for, on the recorded traffic.
 *
 * @param fault the fault, such as "a total outage"
 * @param firedShare the share of the start times that were tried, from 0 to 1
 * @param medianSeconds the time from the start of the fault until the rule fires; NaN if it never
 *     did
 * @param isCoveredByOthers whether it has misses, and rules that are at least as urgent fire in
 *     them
 * @param isAssumed whether the meaning of one of its metrics is a guess
 * @param reason one line, without a capital letter or a final period
 */
public record RuleResponse(
    Reach reach,
    String fault,
    double firedShare,
    double medianSeconds,
    boolean isCoveredByOthers,
    boolean isAssumed,
    String reason) {

  /** Whether it misses the fault at times when no other rule stands in for it. */
  public boolean isBlind() {
    return reach != Reach.ALWAYS && !isCoveredByOthers;
  }

  public Observation observation() {
    String sentence = reason + (isCoveredByOthers ? ", but other rules fire then" : "");
    if (isBlind()) {
      return Behavior.MISSES_INCIDENT.seen(sentence).missing(List.of(fault));
    }
    return firedShare > 0
        ? Behavior.FIRES_FOR_FAULT
            .seen(sentence)
            .detecting(List.of(new Detected(fault, medianSeconds)))
        : Behavior.NOT_CONCERNED.seen(sentence);
  }

  /** The start times at which the fault fires the rule. */
  public enum Reach {
    ALWAYS,
    AT_TIMES,
    NEVER
  }
}
