package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How far apart the clocks are. What a machine takes for the date is compared with when it was
 * asked: the offset that the kernel reports ends at half a second, however wrong the clock is.
 */
final class ClockSkew implements Dashboard {

  private static final String SKEW = "(node_time_seconds%1$s - timestamp(node_time_seconds%1$s))";

  /** By how much each machine's clock differs from the one in the middle. */
  private static final String FROM_MEDIAN = SKEW + " - scalar(quantile(0.5, " + SKEW + "))";

  static final String NOW = FROM_MEDIAN.formatted("");
  static final String LARGEST = "max(abs(" + NOW + "))";
  static final String LARGEST_OF_DAY = ofDay(LARGEST);

  /** The clock's rate between consecutive scrapes. */
  private static final String RATES = "deriv(node_time_seconds[30s])[2m:15s]";

  /** A step distorts one rate, which the median of three or more ignores; drift shifts them all. */
  private static final String DRIFT =
      "quantile_over_time(0.5, %1$s) - 1 and count_over_time(%1$s) >= 3".formatted(RATES);

  private static final String SYNCHRONIZED = "node_timex_sync_status";

  static final Limits OFFSETS = Limits.awayFromZero(0.1, 0.2, 0.5);
  static final Limits DRIFTS = Limits.awayFromZero(50e-6, 500e-6, Double.POSITIVE_INFINITY);

  private static final int MINUTES = 10;

  @Override
  public String name() {
    return "clock-skew";
  }

  @Override
  public String title() {
    return "Clock Skew Monitor";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(heatmap(readings), machines(readings));
  }

  private static Panel heatmap(Readings readings) {
    List<String> columns = new ArrayList<>();
    List<Map<String, Figure>> offsets = new ArrayList<>();
    for (int minute = MINUTES; minute >= 0; minute--) {
      String when = minute == 0 ? "" : " offset " + minute + "m";
      Map<String, Figure> column =
          ofMachines(readings, Unit.OFFSET_SECONDS, OFFSETS, FROM_MEDIAN.formatted(when));
      if (!column.isEmpty()) {
        columns.add(minute == 0 ? "now" : "-" + minute + "m");
        offsets.add(column);
      }
    }
    return new Panel(
        "Clock Skew Heatmap",
        Panel.Form.HEATMAP,
        "offset from median: warn 100 ms, alert 200 ms, page 500 ms",
        columns,
        Readings.join(offsets));
  }

  private static Panel machines(Readings readings) {
    return Panel.table(
        "Node Clock Offsets",
        List.of("offset", "24h max", "drift", "NTP synchronized"),
        Readings.join(
            List.of(
                ofMachines(readings, Unit.OFFSET_SECONDS, OFFSETS, NOW),
                ofMachines(readings, Unit.SECONDS, OFFSETS, ofDay("abs(" + NOW + ")")),
                ofMachines(readings, Unit.RATE, DRIFTS, DRIFT),
                ofMachines(readings, Unit.COUNT, Limits.warnBelow(1), SYNCHRONIZED))));
  }

  /** The largest value of a day; the steps of a subquery leave the present out. */
  private static String ofDay(String query) {
    return "max_over_time((%1$s)[24h:1m]) > %1$s or %1$s".formatted(query);
  }

  private static Map<String, Figure> ofMachines(
      Readings readings, Unit unit, Limits limits, String query) {
    return readings.figures(ClockSkew::machine, unit, limits, query);
  }

  /** The instance without its port. */
  static String machine(Labels labels) {
    String instance = labels.get("instance");
    int colon = instance.lastIndexOf(':');
    return colon < 0 ? instance : instance.substring(0, colon);
  }
}
