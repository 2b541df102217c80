package dev.skew.observe.dashboard;

import java.util.List;

/** The daily review of clock skew, retries and write conflicts. */
final class StandupDashboard implements Dashboard {

  /** The increase of the maximum offset over its minimum in the last hour. */
  private static final String SKEW_TREND =
      ClockSkewDashboard.MAX_OFFSET
          + " - min_over_time(("
          + ClockSkewDashboard.MAX_OFFSET
          + ")[1h:1m])";

  private static final String RETRIES = "sum(increase(requests_total{retry=\"true\"}[24h]))";
  private static final String RETRY_SUCCESS_RATIO =
      "sum(increase(envoy_cluster_upstream_rq_retry_success[24h]))"
          + " / sum(increase(envoy_cluster_upstream_rq_retry[24h]))";

  /** How often the fraction of retries exceeded five times its hourly baseline. */
  private static final String STORMS =
      "resets((" + RetryStormDashboard.MULTIPLIER + " <= bool 5)[24h:1m])";

  private static final Limits SKEW_TREND_LIMITS = Limits.above(0.05, 0.5);

  @Override
  public String name() {
    return "standup";
  }

  @Override
  public String title() {
    return "Daily Standup Dashboard";
  }

  @Override
  public List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "clock-skew",
            "What's our maximum clock skew?",
            "below 100 ms",
            new Row(
                "current",
                querier.figure(
                    Unit.SECONDS, ClockSkewDashboard.OFFSET_LIMITS, ClockSkewDashboard.MAX_OFFSET)),
            new Row(
                "24h max",
                querier.figure(
                    Unit.SECONDS,
                    ClockSkewDashboard.OFFSET_LIMITS,
                    ClockSkewDashboard.DAILY_MAX_OFFSET)),
            new Row(
                "increase over 1h min",
                querier.figure(Unit.SECONDS, SKEW_TREND_LIMITS, SKEW_TREND))),
        Panel.figures(
            "retry-loops",
            "How many timeout-retry loops yesterday?",
            "no retry storms",
            new Row("retries (24h)", querier.figure(Unit.COUNT, Limits.NONE, RETRIES)),
            new Row(
                "successful",
                querier.figure(Unit.SHARE, Limits.warnBelow(0.9), RETRY_SUCCESS_RATIO)),
            new Row("storms", querier.figure(Unit.COUNT, Limits.above(0, 2), STORMS))),
        Panel.figures(
            "concurrent-writes",
            "Any concurrent writes to same entity?",
            "no manual merges",
            new Row(
                "conflicts (24h)",
                querier.figure(Unit.COUNT, Limits.NONE, TruthHealthDashboard.CONFLICTS)),
            new Row(
                "manual merges needed",
                querier.figure(Unit.COUNT, Limits.above(0, 10), TruthHealthDashboard.MANUAL))));
  }
}
