package dev.skew.alerts.search;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.meter.Units;

/**
 * A fault in a schedule.
 *
 * @param strength index into the kind's strengths
 * @param target index into the kind's targets
 * @param atSeconds the time from the start of the run
 * @param durationSeconds the duration, at least 1
 */
record ScheduledFault(
    FaultKind kind, int strength, int target, int atSeconds, int durationSeconds) {

  /** The placeholder for the duration, in a command that ends the fault itself. */
  static final String DURATION = "${duration}";

  ScheduledFault withStrength(int other) {
    return new ScheduledFault(kind, other, target, atSeconds, durationSeconds);
  }

  ScheduledFault withTarget(int other) {
    return new ScheduledFault(kind, strength, other, atSeconds, durationSeconds);
  }

  ScheduledFault withTime(int startSeconds, int seconds) {
    return new ScheduledFault(kind, strength, target, startSeconds, seconds);
  }

  /**
   * Formats it as a timeline entry.
   *
   * @param endSeconds the run's length; a fault that lasts until then has no {@code for}
   */
  String entry(int endSeconds) {
    YamlFlow entry = new YamlFlow().put("at", Units.wholeSeconds(atSeconds));
    String line = kind.line(strength, target);
    String duration = Units.wholeSeconds(durationSeconds);
    if (kind.every().isPresent()) {
      int until = Math.max(atSeconds, Math.min(atSeconds + durationSeconds, endSeconds - 1));
      entry.put("every", kind.every().get()).put("until", Units.wholeSeconds(until));
    } else if (atSeconds + durationSeconds < endSeconds && !line.contains(DURATION)) {
      entry.put("for", duration);
    }
    return entry.put("fault", line.replace(DURATION, duration)).toString();
  }
}
