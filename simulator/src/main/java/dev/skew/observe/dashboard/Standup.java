package dev.skew.observe.dashboard;

import java.util.List;

/** Three questions for every morning. */
final class Standup implements Dashboard {

  /** How much larger the largest offset is than it was at its best. */
  private static final String SKEW_TREND =
      ClockSkew.LARGEST + " - min_over_time((" + ClockSkew.LARGEST + ")[1h:1m])";

  private static final String LOOPS = "sum(increase(requests_total{retry=\"true\"}[24h]))";
  private static final String LOOPS_MENDED =
      "sum(increase(envoy_cluster_upstream_rq_retry_success[24h]))"
          + " / sum(increase(envoy_cluster_upstream_rq_retry[24h]))";

  /** How often the share of retries rose to five times that of its hour. */
  private static final String STORMS = "resets((" + RetryStorm.MULTIPLIER + " <= bool 5)[24h:1m])";

  private static final Limits GROWTH = Limits.above(0.05, 0.5);

  @Override
  public String name() {
    return "standup";
  }

  @Override
  public String title() {
    return "Daily Standup Dashboard";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(
        Panel.figures(
            "What's our maximum clock skew?",
            "below 100 ms",
            new Row("current", readings.figure(Unit.SECONDS, ClockSkew.OFFSETS, ClockSkew.LARGEST)),
            new Row(
                "24h max",
                readings.figure(Unit.SECONDS, ClockSkew.OFFSETS, ClockSkew.LARGEST_OF_DAY)),
            new Row("increase over 1h min", readings.figure(Unit.SECONDS, GROWTH, SKEW_TREND))),
        Panel.figures(
            "How many timeout-retry loops yesterday?",
            "no retry storms",
            new Row("retries (24h)", readings.figure(Unit.COUNT, Limits.NONE, LOOPS)),
            new Row("successful", readings.figure(Unit.SHARE, Limits.warnBelow(0.9), LOOPS_MENDED)),
            new Row("storms", readings.figure(Unit.COUNT, Limits.above(0, 2), STORMS))),
        Panel.figures(
            "Any concurrent writes to same entity?",
            "no manual merges",
            new Row(
                "conflicts (24h)", readings.figure(Unit.COUNT, Limits.NONE, TruthHealth.CONFLICTS)),
            new Row(
                "manual merges needed",
                readings.figure(Unit.COUNT, Limits.above(0, 10), TruthHealth.MANUAL))));
  }
}
