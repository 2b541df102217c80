package dev.skew.observe.dashboard;

import static dev.skew.observe.dashboard.ClockSkewDashboard.MAX_OFFSET;
import static dev.skew.observe.dashboard.ClockSkewDashboard.OFFSET_LIMITS;

import java.util.List;

/** The daily review of clock skew, retries and write conflicts. */
final class StandupDashboard {

  /** The increase of the maximum offset over its minimum in the last hour. */
  private static final String SKEW_TREND =
      MAX_OFFSET + " - min_over_time((" + MAX_OFFSET + ")[1h:1m])";

  private static final String RETRIES = "sum(increase(requests_total{retry=\"true\"}[24h]))";
  private static final String RETRY_SUCCESS_RATIO =
      "sum(increase(envoy_cluster_upstream_rq_retry_success[24h]))"
          + " / sum(increase(envoy_cluster_upstream_rq_retry[24h]))";

  /**
   * The minutes with a storm that follow one without, including a storm that the data starts in.
   */
  static final String STORMS =
      "count_over_time((%1$s > %3$d\n  unless %2$s > %3$d)[24h:1m])\n  or 0 * %4$s"
          .formatted(
              RetryStormDashboard.MULTIPLIER,
              RetryStormDashboard.multiplier(" offset 1m"),
              RetryStormDashboard.STORM_MULTIPLIER,
              RETRIES);

  static final String RELEASED_STORMS =
      """
      resets(((sum(rate(requests_total{retry="true"}[1m])) / sum(rate(requests_total[1m])))
        / (sum(rate(requests_total{retry="true"}[1h])) / sum(rate(requests_total[1h]))) <= bool 5)[24h:1m])""";

  private static final Limits SKEW_TREND_LIMITS = Limits.above(0.05, 0.5);

  private StandupDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "clock-skew",
            "What's our maximum clock skew?",
            "below 100 ms",
            querier.row("current", Unit.SECONDS, OFFSET_LIMITS, MAX_OFFSET),
            querier.row(
                "24h max", Unit.SECONDS, OFFSET_LIMITS, ClockSkewDashboard.DAILY_MAX_OFFSET),
            querier.row("increase over 1h min", Unit.SECONDS, SKEW_TREND_LIMITS, SKEW_TREND)),
        Panel.figures(
            "retry-loops",
            "How many timeout-retry loops yesterday?",
            "no retry storms",
            querier.row("retries (24h)", Unit.COUNT, Limits.NONE, RETRIES),
            querier.row("successful", Unit.SHARE, Limits.warnBelow(0.9), RETRY_SUCCESS_RATIO),
            querier.row("storms", Unit.COUNT, Limits.above(0, 2), STORMS)),
        Panel.figures(
            "concurrent-writes",
            "Any concurrent writes to same entity?",
            "no manual merges",
            querier.row("conflicts (24h)", Unit.COUNT, Limits.NONE, TruthHealthDashboard.CONFLICTS),
            querier.row(
                "manual merges needed",
                Unit.COUNT,
                Limits.above(0, 10),
                TruthHealthDashboard.MANUAL)));
  }
}
