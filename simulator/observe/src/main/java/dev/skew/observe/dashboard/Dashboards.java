package dev.skew.observe.dashboard;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Every dashboard, by name. */
public final class Dashboards {

  /** A set of panels on one subject, with the name by which it is requested. */
  private record Dashboard(
      String name, String title, Function<DashboardQuerier, List<Panel>> panels) {}

  private static final List<Dashboard> ALL =
      List.of(
          new Dashboard("truth-health", "Truth Health Monitor", TruthHealthDashboard::panels),
          new Dashboard("truth-audit", "Daily Truth Audit", TruthAuditDashboard::panels),
          new Dashboard("standup", "Daily Standup Dashboard", StandupDashboard::panels),
          new Dashboard("pillars", "Four Pillars of Time Visibility", PillarsDashboard::panels),
          new Dashboard("clock-skew", "Clock Skew Monitor", ClockSkewDashboard::panels),
          new Dashboard("message-flow", "Message Flow Reality Check", MessageFlowDashboard::panels),
          new Dashboard("timeouts", "Timeout Effectiveness Grid", TimeoutsDashboard::panels),
          new Dashboard(
              "logical-clocks", "Logical Clock Inspector", LogicalClocksDashboard::panels),
          new Dashboard("retry-storm", "Retry Storm Radar", RetryStormDashboard::panels),
          new Dashboard("services", "Services", ServicesDashboard::panels),
          new Dashboard("slo", "SLO", SloDashboard::panels),
          new Dashboard("workloads", "Workloads", WorkloadsDashboard::panels));

  private final PromqlEngine engine;
  private final UnaryOperator<String> rewriteQuery;

  /** Dashboards for the default monitoring profile. */
  public Dashboards() {
    this(new PromqlEngine(PromqlOptions.of(Mode.V3)), query -> query);
  }

  /** Dashboards whose queries are rewritten before they are evaluated. */
  public Dashboards(PromqlEngine engine, UnaryOperator<String> rewriteQuery) {
    this.engine = engine;
    this.rewriteQuery = rewriteQuery;
  }

  /** Returns the dashboard titles by name, in the order in which to check them on call. */
  public static Map<String, String> titles() {
    Map<String, String> titles = new LinkedHashMap<>();
    ALL.forEach(dashboard -> titles.put(dashboard.name(), dashboard.title()));
    return titles;
  }

  /**
   * Evaluates a dashboard at the given time.
   *
   * @param atMillis since the epoch
   * @throws IllegalArgumentException if the name is not in {@link #titles}
   */
  public DashboardView view(String name, SeriesSource series, long atMillis) {
    return view(name, series, atMillis, rewriteQuery);
  }

  DashboardView view(
      String name, SeriesSource series, long atMillis, UnaryOperator<String> shownQuery) {
    return view(
        name,
        new DashboardQuerier(
            query -> engine.instant(engine.parse(rewriteQuery.apply(query)), series, atMillis),
            shownQuery),
        atMillis);
  }

  /** Builds a dashboard from stored values, keyed by query. */
  static DashboardView fromStored(String name, Map<String, Double> figures, long atMillis) {
    return view(name, DashboardQuerier.fromStored(figures), atMillis);
  }

  private static DashboardView view(String name, DashboardQuerier querier, long atMillis) {
    for (Dashboard dashboard : ALL) {
      if (dashboard.name().equals(name)) {
        return new DashboardView(
            name, dashboard.title(), atMillis, dashboard.panels().apply(querier));
      }
    }
    throw new IllegalArgumentException(
        "unknown dashboard \""
            + name
            + "\"; expected one of "
            + String.join(", ", titles().keySet()));
  }
}
