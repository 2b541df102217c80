package dev.skew.observe.history;

import dev.skew.observe.telemetry.Metric;
import java.util.Arrays;
import java.util.regex.Pattern;

/** How a metric moves in a healthy system, which determines its past. */
enum Behavior {
  /** A counter, a histogram or an uptime. The run continues from its total. */
  CUMULATIVE,
  /** When a process, machine or pod started: before history, until it starts again. */
  START_TIME,
  /** A timestamp that follows the clock. */
  CLOCK,
  /** A gauge that varies around a mean. */
  FLUCTUATING,
  /**
   * A gauge that is constant or drifts, such as disk usage or a log position. Extending a drift
   * would lead to impossible values, so its past is flat.
   */
  FLAT;

  private static final Pattern START =
      Pattern.compile("(start_time|boot_time|_created)(_seconds)?$");

  /** Untyped metrics that may only grow in a short run, but are not counters. */
  private static final Pattern LEVEL = Pattern.compile("size|space|load|used|_data$|_pos$");

  private static final double YEAR_SECONDS = 365 * 86_400;
  private static final int MIN_INCREMENTS = 3;

  static Behavior of(Reading reading, HealthyRun run) {
    String name = reading.metric().name();
    Metric.Type type = reading.metric().type();
    if (type == Metric.Type.COUNTER || reading.isHistogram() || name.contains("uptime")) {
      return CUMULATIVE;
    }

    double[] levels = reading.levels();
    if (Math.abs(levels[0] - run.startMillis() / 1e3) < YEAR_SECONDS) {
      double elapsed = (levels.length - 1) * HealthyRun.SLOT_MILLIS / 1e3;
      if (START.matcher(name).find()) {
        return START_TIME;
      }
      if (name.contains("time") || name.endsWith("_dcs_last_seen")) {
        return levels[levels.length - 1] - levels[0] > elapsed / 2 ? CLOCK : FLAT;
      }
    }
    if (type != Metric.Type.GAUGE && onlyGrows(reading) && !LEVEL.matcher(name).find()) {
      return CUMULATIVE;
    }
    return autocorrelation(levels) < 0.4 ? FLUCTUATING : FLAT;
  }

  private static boolean onlyGrows(Reading reading) {
    double[] changes = reading.changes(0);
    return Arrays.stream(changes).allMatch(each -> each >= 0)
        && Arrays.stream(changes).filter(each -> each > 0).count() >= MIN_INCREMENTS;
  }

  /** The correlation of consecutive values; 0 if they are all equal. */
  private static double autocorrelation(double[] values) {
    double mean = Arrays.stream(values).map(each -> each - values[0]).average().orElseThrow();
    double products = 0;
    double squares = 0;
    for (int i = 0; i < values.length; i++) {
      double deviation = values[i] - values[0] - mean;
      squares += deviation * deviation;
      products += i == 0 ? 0 : deviation * (values[i - 1] - values[0] - mean);
    }
    return squares == 0 ? 0 : products / squares;
  }
}
