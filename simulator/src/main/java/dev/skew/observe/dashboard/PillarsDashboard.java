package dev.skew.observe.dashboard;

import java.util.List;

/** Summarizes clocks, messages, ordering and timeouts with two figures each. */
final class PillarsDashboard implements Dashboard {

  private static final String NOT_SYNCHRONIZED = "count(node_timex_sync_status == 0) or vector(0)";
  private static final String LEADERS = "sum(etcd_server_is_leader)";
  private static final String AHEAD = "max(hlc_ahead_seconds)";
  private static final Limits MUST_BE_ZERO = Limits.above(0, 0);

  @Override
  public String name() {
    return "pillars";
  }

  @Override
  public String title() {
    return "Four Pillars of Time Visibility";
  }

  @Override
  public List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "clocks",
            "Clock Health",
            "within 100 ms",
            new Row(
                "max clock offset",
                querier.figure(
                    Unit.SECONDS, ClockSkewDashboard.OFFSET_LIMITS, ClockSkewDashboard.MAX_OFFSET)),
            new Row(
                "unsynchronized clocks",
                querier.figure(Unit.COUNT, MUST_BE_ZERO, NOT_SYNCHRONIZED))),
        Panel.figures(
            "messages",
            "Message Reality",
            "loss below 0.1 %",
            new Row(
                "p99 latency",
                querier.figure(Unit.SECONDS, Limits.NONE, MessageFlowDashboard.OVERALL_P99)),
            new Row(
                "message loss",
                querier.figure(
                    Unit.SHARE,
                    MessageFlowDashboard.LOSS_LIMITS,
                    MessageFlowDashboard.OVERALL_LOST))),
        Panel.figures(
            "ordering",
            "Ordering Verification",
            "at most one leader",
            new Row("leaders", querier.figure(Unit.COUNT, Limits.above(1, 1), LEADERS)),
            new Row(
                "HLC ahead of wall clock",
                querier.figure(Unit.SECONDS, LogicalClocksDashboard.HLC_LIMITS, AHEAD))),
        Panel.figures(
            "timeouts",
            "Timeout Effectiveness",
            "at least 70 % within timeout",
            new Row(
                "within timeout",
                querier.figure(
                    Unit.SHARE,
                    TimeoutsDashboard.IN_TIME_LIMITS,
                    TimeoutsDashboard.OVERALL_IN_TIME)),
            new Row(
                "retry rate multiplier",
                querier.figure(
                    Unit.FACTOR,
                    RetryStormDashboard.MULTIPLIER_LIMITS,
                    RetryStormDashboard.MULTIPLIER))));
  }
}
