package dev.skew.observe.dashboard;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Every dashboard, by name. */
public final class Dashboards {

  private static final List<Dashboard> ALL =
      List.of(
          new TruthHealth(),
          new TruthAudit(),
          new Standup(),
          new Pillars(),
          new ClockSkew(),
          new MessageFlow(),
          new Timeouts(),
          new LogicalClocks(),
          new RetryStorm());

  private final PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));

  /** What there is: titles by name, in the order in which somebody on call would look. */
  public static Map<String, String> titles() {
    Map<String, String> titles = new LinkedHashMap<>();
    ALL.forEach(dashboard -> titles.put(dashboard.name(), dashboard.title()));
    return titles;
  }

  /**
   * A dashboard as it was at one instant.
   *
   * @param atMillis since the epoch
   * @throws IllegalArgumentException for a name that is none of {@link #titles}
   */
  public DashboardView view(String name, SeriesSource series, long atMillis) {
    return view(name, new Readings(engine, series, atMillis), atMillis);
  }

  /** A dashboard from the figures that it once had, by their queries. */
  static DashboardView recalled(String name, Map<String, Double> figures, long atMillis) {
    return view(name, Readings.recalled(figures), atMillis);
  }

  private static DashboardView view(String name, Readings readings, long atMillis) {
    for (Dashboard dashboard : ALL) {
      if (dashboard.name().equals(name)) {
        return new DashboardView(name, dashboard.title(), atMillis, dashboard.panels(readings));
      }
    }
    throw new IllegalArgumentException(
        "unknown dashboard \""
            + name
            + "\"; expected one of "
            + String.join(", ", titles().keySet()));
  }
}
