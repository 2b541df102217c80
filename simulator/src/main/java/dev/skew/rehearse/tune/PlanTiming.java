package dev.skew.rehearse.tune;

import dev.skew.rehearse.tune.rule.RuleInputs;
import java.util.List;

/**
 * The phases of a planned run.
 *
 * @param historyMillis fills the longest range with healthy data if the warm-up does not; on a
 *     partly filled range, an error ratio would cross its threshold sooner than in production
 */
public record PlanTiming(
    long historyMillis, long warmUpMillis, long faultMillis, long recoveryMillis) {

  private static final long MINUTE = 60_000;

  /** The longest range that a planned fault fills. */
  public static final long MAX_FAULT_WINDOW_MILLIS = 60 * MINUTE;

  /** Time for symptoms to build up and for Alertmanager to notify. */
  private static final long MARGIN_MILLIS = 3 * MINUTE;

  /** Longer ranges are filled with history, which costs less than simulating them. */
  private static final long MAX_SIMULATED_MILLIS = 30 * MINUTE;

  public static PlanTiming of(List<RuleInputs> rules) {
    long window = 0;
    long fault = 7 * MINUTE;
    for (RuleInputs rule : rules) {
      window = Math.max(window, rule.windowMillis());
      fault =
          Math.max(
              fault,
              Math.min(rule.windowMillis(), MAX_FAULT_WINDOW_MILLIS)
                  + rule.forMillis()
                  + rule.intervalMillis());
    }
    long history = window > MAX_SIMULATED_MILLIS ? wholeMinutes(window) : 0;
    return new PlanTiming(
        history,
        wholeMinutes((history > 0 ? 5 * MINUTE : window) + 2 * MINUTE),
        wholeMinutes(fault + MARGIN_MILLIS),
        MARGIN_MILLIS);
  }

  /** The same phases around a fault of another length. */
  public PlanTiming withFaultMillis(long millis) {
    return new PlanTiming(historyMillis, warmUpMillis, millis, recoveryMillis);
  }

  public long durationMillis() {
    return warmUpMillis + faultMillis + recoveryMillis;
  }

  private static long wholeMinutes(long millis) {
    return (millis + MINUTE - 1) / MINUTE * MINUTE;
  }
}
