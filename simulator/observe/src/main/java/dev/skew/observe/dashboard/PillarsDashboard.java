package dev.skew.observe.dashboard;

import static dev.skew.observe.dashboard.ClockSkewDashboard.MAX_OFFSET;
import static dev.skew.observe.dashboard.ClockSkewDashboard.OFFSET_LIMITS;
import static dev.skew.observe.dashboard.LogicalClocksDashboard.HLC_LIMITS;
import static dev.skew.observe.dashboard.MessageFlowDashboard.LOSS_LIMITS;
import static dev.skew.observe.dashboard.MessageFlowDashboard.OVERALL_LOST;
import static dev.skew.observe.dashboard.MessageFlowDashboard.OVERALL_P99;
import static dev.skew.observe.dashboard.RetryStormDashboard.MULTIPLIER;
import static dev.skew.observe.dashboard.RetryStormDashboard.MULTIPLIER_LIMITS;
import static dev.skew.observe.dashboard.TimeoutsDashboard.OVERALL_IN_TIME;

import java.util.List;

/** Summarizes clocks, messages, ordering and timeouts. */
final class PillarsDashboard {

  private static final String NOT_SYNCHRONIZED = "count(node_timex_sync_status == 0) or vector(0)";
  private static final String LEADERS = "sum(etcd_server_is_leader)";
  private static final String SUCCEEDED =
      "min(" + TimeoutsDashboard.share(TimeoutsDashboard.BY_PATH, "success", "1m") + ")";
  private static final String AHEAD = "max(hlc_ahead_seconds)";
  private static final Limits MUST_BE_ZERO = Limits.above(0, 0);

  /** For models 1 and 2, which export no outcomes. */
  private static final Limits IN_TIME_LIMITS = Limits.below(0.7, 0.5);

  private PillarsDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    Row succeeded =
        querier.row("lowest success (1m)", Unit.SHARE, TimeoutsDashboard.SUCCESS_LIMITS, SUCCEEDED);
    Limits inTime = succeeded.figures().get(0).isKnown() ? Limits.NONE : IN_TIME_LIMITS;
    return List.of(
        Panel.figures(
            "clocks",
            "Clock Health",
            "within 100 ms",
            querier.row("max clock offset", Unit.SECONDS, OFFSET_LIMITS, MAX_OFFSET),
            querier.row("unsynchronized clocks", Unit.COUNT, MUST_BE_ZERO, NOT_SYNCHRONIZED)),
        Panel.figures(
            "messages",
            "Message Reality",
            "loss below 0.1 %",
            querier.row("p99 latency", Unit.SECONDS, Limits.NONE, OVERALL_P99),
            querier.row("message loss", Unit.SHARE, LOSS_LIMITS, OVERALL_LOST)),
        Panel.figures(
            "ordering",
            "Ordering Verification",
            "at most one leader",
            querier.row("leaders", Unit.COUNT, Limits.above(1, 1), LEADERS),
            querier.row("HLC ahead of wall clock", Unit.SECONDS, HLC_LIMITS, AHEAD)),
        Panel.figures(
            "timeouts",
            "Timeout Effectiveness",
            "at least 95 % succeed",
            TimeoutsDashboard.neverOk(
                querier.row("within timeout", Unit.SHARE, inTime, OVERALL_IN_TIME)),
            querier.row("retry rate multiplier", Unit.FACTOR, MULTIPLIER_LIMITS, MULTIPLIER),
            succeeded));
  }
}
