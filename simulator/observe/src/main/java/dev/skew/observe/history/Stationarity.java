package dev.skew.observe.history;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds signs that a run without faults is not in a steady state, so that it has no true past. */
public final class Stationarity {

  private static final double MIN_RATIO = 2;
  private static final double MIN_STANDARD_ERRORS = 6;
  private static final Pattern BACKLOG = Pattern.compile("queue|pending|lag|backlog|behind");

  private Stationarity() {}

  /** Describes the first sign, if there is any. */
  public static Optional<String> violation(HealthyRun run) {
    for (Map.Entry<Labels, HealthyRun.Target> target : run.targets().entrySet()) {
      String instance = target.getKey().get("instance");
      if (!target.getValue().isAlwaysUp()) {
        return Optional.of(instance + " is not always up");
      }
      for (Reading reading : target.getValue().readings().values()) {
        if (isUnsteady(reading)) {
          return Optional.of(
              "%s of %s keeps changing".formatted(reading.metric().name(), instance));
        }
      }
    }
    return Optional.empty();
  }

  /** Describes a target that only a run at another load has, such as an added replica. */
  public static Optional<String> missingTarget(HealthyRun own, HealthyRun other) {
    return other.targets().keySet().stream()
        .filter(each -> !own.targets().containsKey(each))
        .findFirst()
        .map(
            each ->
                each.get("instance") + " exists only at other times of the day, and has no past");
  }

  /** Histograms describe the work that is done, and some gauges the work that is left. */
  private static boolean isUnsteady(Reading reading) {
    if (reading.isHistogram()) {
      return hasTrend(reading.changes(reading.columns() - 1));
    }
    return reading.metric().type() == Metric.Type.GAUGE
        && BACKLOG.matcher(reading.metric().name()).find()
        && hasTrend(reading.levels());
  }

  /** Whether the first and the last third differ greatly, and by more than their noise. */
  static boolean hasTrend(double[] values) {
    int third = values.length / 3;
    double[] early = Arrays.copyOf(values, third);
    double[] late = Arrays.copyOfRange(values, values.length - third, values.length);
    double low = Math.min(mean(early), mean(late));
    double high = Math.max(mean(early), mean(late));
    double error = Math.sqrt((variance(early) + variance(late)) / third);
    return high > MIN_RATIO * low && high - low > MIN_STANDARD_ERRORS * error;
  }

  static double mean(double[] values) {
    return Arrays.stream(values).average().orElseThrow();
  }

  static double variance(double[] values) {
    double mean = mean(values);
    return mean(Arrays.stream(values).map(each -> (each - mean) * (each - mean)).toArray());
  }
}
