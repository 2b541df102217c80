package dev.skew.observe.dashboard;

import java.util.List;

/** One figure or two for each way in which time goes wrong. */
final class Pillars implements Dashboard {

  private static final String NOT_SYNCHRONIZED = "count(node_timex_sync_status == 0) or vector(0)";
  private static final String LEADERS = "sum(etcd_server_is_leader)";
  private static final String AHEAD = "max(hlc_ahead_seconds)";
  private static final Limits NONE_WANTED = Limits.above(0, 0);

  @Override
  public String name() {
    return "pillars";
  }

  @Override
  public String title() {
    return "Four Pillars of Time Visibility";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(
        Panel.figures(
            "Clock Health",
            "within 100 ms",
            new Row(
                "max clock offset",
                readings.figure(Unit.SECONDS, ClockSkew.OFFSETS, ClockSkew.LARGEST)),
            new Row(
                "unsynchronized clocks",
                readings.figure(Unit.COUNT, NONE_WANTED, NOT_SYNCHRONIZED))),
        Panel.figures(
            "Message Reality",
            "loss below 0.1 %",
            new Row(
                "p99 latency",
                readings.figure(Unit.SECONDS, Limits.NONE, MessageFlow.P99_ANYWHERE)),
            new Row(
                "message loss",
                readings.figure(Unit.SHARE, MessageFlow.LOSS, MessageFlow.LOST_ANYWHERE))),
        Panel.figures(
            "Ordering Verification",
            "at most one leader",
            new Row("leaders", readings.figure(Unit.COUNT, Limits.above(1, 1), LEADERS)),
            new Row(
                "HLC ahead of wall clock",
                readings.figure(Unit.SECONDS, LogicalClocks.HYBRID, AHEAD))),
        Panel.figures(
            "Timeout Effectiveness",
            "at least 70 % within timeout",
            new Row(
                "within timeout",
                readings.figure(Unit.SHARE, Timeouts.EFFECTIVENESS, Timeouts.IN_TIME_ANYWHERE)),
            new Row(
                "retry rate multiplier",
                readings.figure(Unit.FACTOR, RetryStorm.STORM, RetryStorm.MULTIPLIER))));
  }
}
