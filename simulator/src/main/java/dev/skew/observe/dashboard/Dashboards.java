package dev.skew.observe.dashboard;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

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

  private final PromqlEngine engine;
  private final UnaryOperator<String> adapt;

  /** Dashboards for the default monitoring profile. */
  public Dashboards() {
    this(new PromqlEngine(PromqlOptions.of(Mode.V3)), query -> query);
  }

  /** Dashboards whose queries are rewritten before they are evaluated. */
  public Dashboards(PromqlEngine engine, UnaryOperator<String> adapt) {
    this.engine = engine;
    this.adapt = adapt;
  }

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
    return view(name, series, atMillis, adapt);
  }

  DashboardView view(
      String name, SeriesSource series, long atMillis, UnaryOperator<String> shownQuery) {
    return view(
        name,
        new Readings(
            query -> engine.instant(engine.parse(adapt.apply(query)), series, atMillis),
            shownQuery),
        atMillis);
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
