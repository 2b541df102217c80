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

  /** A run continues for this long after its fault. */
  public static final long RECOVERY_MILLIS = MARGIN_MILLIS;

  /** Longer ranges are filled with history, which costs less than simulating them. */
  private static final long MAX_SIMULATED_MILLIS = 30 * MINUTE;

  /** The longest {@code for} that lengthens the faults which run for every rule of a system. */
  public static final long MAX_FOR_MILLIS = 60 * MINUTE;

  /** The longest that an aimed fault waits for a value to reach its limit, and for {@code for}. */
  public static final long MAX_AIMED_MILLIS = 4 * 60 * MINUTE;

  public static final long MIN_FAULT_MILLIS = 10 * MINUTE;

  /** The timing with one fault period for all rules. */
  public static PlanTiming of(List<RuleInputs> rules) {
    long window = rules.stream().mapToLong(RuleInputs::windowMillis).max().orElse(0);
    long fault =
        rules.stream()
            .filter(rule -> rule.forMillis() <= MAX_FOR_MILLIS)
            .mapToLong(rule -> faultMillis(rule, 0))
            .reduce(MIN_FAULT_MILLIS, Math::max);
    long history = window > MAX_SIMULATED_MILLIS ? wholeMinutes(window) : 0;
    return new PlanTiming(
        history,
        wholeMinutes((history > 0 ? 5 * MINUTE : window) + 2 * MINUTE),
        fault,
        RECOVERY_MILLIS);
  }

  /**
   * How long a fault must last for a rule to fire and notify.
   *
   * @param delayMillis until the fault has its effect
   */
  public static long faultMillis(RuleInputs rule, long delayMillis) {
    long window = Math.min(rule.windowMillis(), MAX_FAULT_WINDOW_MILLIS);
    return Math.max(
        MIN_FAULT_MILLIS,
        wholeMinutes(
            delayMillis + window + rule.forMillis() + rule.intervalMillis() + MARGIN_MILLIS));
  }

  /** The same phases around a fault of another length. */
  public PlanTiming withFaultMillis(long millis) {
    return new PlanTiming(historyMillis, warmUpMillis, millis, recoveryMillis);
  }

  public long durationMillis() {
    return warmUpMillis + faultMillis + recoveryMillis;
  }

  public static long wholeMinutes(long millis) {
    return (millis + MINUTE - 1) / MINUTE * MINUTE;
  }
}
