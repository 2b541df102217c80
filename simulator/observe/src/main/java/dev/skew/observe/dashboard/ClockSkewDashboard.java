package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Shows clock skew. It compares each node's time with the scrape time, because the offset that the
 * kernel reports is capped at half a second.
 */
final class ClockSkewDashboard {

  private static final String SKEW = "(node_time_seconds%1$s - timestamp(node_time_seconds%1$s))";

  /** The offset of each clock from the median. */
  private static final String FROM_MEDIAN = SKEW + " - scalar(quantile(0.5, " + SKEW + "))";

  static final String CURRENT_OFFSET = FROM_MEDIAN.formatted("");
  static final String MAX_OFFSET = "max(abs(" + CURRENT_OFFSET + "))";
  static final String DAILY_MAX_OFFSET = dailyMax(MAX_OFFSET);

  /** The clock's rate between consecutive scrapes. */
  private static final String RATES = "deriv(node_time_seconds[30s])[2m:15s]";

  /** A step distorts one rate, which the median of three or more ignores; drift shifts them all. */
  private static final String DRIFT =
      "quantile_over_time(0.5, %1$s) - 1 and count_over_time(%1$s) >= 3".formatted(RATES);

  private static final String SYNCHRONIZED = "node_timex_sync_status";

  static final Limits OFFSET_LIMITS = Limits.awayFromZero(0.1, 0.2, 0.5);
  static final Limits DRIFT_LIMITS = Limits.awayFromZero(50e-6, 500e-6, Double.POSITIVE_INFINITY);

  private static final int MINUTES = 10;

  private ClockSkewDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(heatmap(querier), machines(querier));
  }

  private static Panel heatmap(DashboardQuerier querier) {
    List<String> columns = new ArrayList<>();
    List<Map<String, Figure>> offsets = new ArrayList<>();
    for (int minute = MINUTES; minute >= 0; minute--) {
      String when = minute == 0 ? "" : " offset " + minute + "m";
      Map<String, Figure> column =
          byMachine(querier, Unit.OFFSET_SECONDS, OFFSET_LIMITS, FROM_MEDIAN.formatted(when));
      if (!column.isEmpty()) {
        columns.add(minute == 0 ? "now" : "-" + minute + "m");
        offsets.add(column);
      }
    }
    return new Panel(
        "skew-heatmap",
        "Clock Skew Heatmap",
        Panel.Form.HEATMAP,
        "offset from median: warn 100 ms, alert 200 ms, page 500 ms",
        columns,
        DashboardQuerier.join(offsets));
  }

  private static Panel machines(DashboardQuerier querier) {
    return Panel.table(
        "clock-offsets",
        "Node Clock Offsets",
        List.of("offset", "24h max", "drift", "NTP synchronized"),
        DashboardQuerier.join(
            List.of(
                byMachine(querier, Unit.OFFSET_SECONDS, OFFSET_LIMITS, CURRENT_OFFSET),
                byMachine(
                    querier, Unit.SECONDS, OFFSET_LIMITS, dailyMax("abs(" + CURRENT_OFFSET + ")")),
                byMachine(querier, Unit.RATE, DRIFT_LIMITS, DRIFT),
                byMachine(querier, Unit.COUNT, Limits.warnBelow(1), SYNCHRONIZED))));
  }

  /** The maximum over 24 hours, including the current value, which subquery steps omit. */
  private static String dailyMax(String query) {
    return "max_over_time((%1$s)[24h:1m]) > %1$s or %1$s".formatted(query);
  }

  private static Map<String, Figure> byMachine(
      DashboardQuerier querier, Unit unit, Limits limits, String query) {
    return querier.figures(ClockSkewDashboard::machine, unit, limits, query);
  }

  /** The instance without its port. */
  static String machine(Labels labels) {
    String instance = labels.get("instance");
    int colon = instance.lastIndexOf(':');
    return colon < 0 ? instance : instance.substring(0, colon);
  }
}
