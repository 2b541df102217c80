package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Shows whether vector and hybrid logical clocks order events reliably. */
final class LogicalClocksDashboard {

  /** How far behind the newest known event of a member each node is. */
  private static final String GAPS =
      """
      max by (member) (vector_clock_counter)
        - on (member) group_right max by (instance, member) (vector_clock_counter)""";

  /** The largest step of a member's counter from one scrape to the next. */
  private static final String JUMPS =
      """
      max by (instance) (max_over_time(
        (vector_clock_counter - vector_clock_counter offset 15s)[1h:15s]))""";

  static final String AHEAD = "max by (instance) (hlc_ahead_seconds)";

  private static final Limits GAP_LIMITS = Limits.above(100, 1_000);
  private static final Limits JUMP_LIMITS = Limits.above(1_000, 5_000);
  static final Limits HLC_LIMITS = Limits.above(0.1, 0.5);

  private LogicalClocksDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        gaps(querier),
        querier.table(
            "logical-clocks",
            "Logical Clock Health",
            ClockSkewDashboard::machine,
            new Column("max counter jump (1h)", Unit.COUNT, JUMP_LIMITS, JUMPS),
            new Column("HLC ahead of wall clock", Unit.SECONDS, HLC_LIMITS, AHEAD)));
  }

  private static Panel gaps(DashboardQuerier querier) {
    Map<String, Map<String, Figure>> byMember = new TreeMap<>();
    querier
        .figures(LogicalClocksDashboard::nodeAndMember, Unit.COUNT, GAP_LIMITS, GAPS)
        .forEach(
            (name, figure) -> {
              int space = name.indexOf(' ');
              byMember
                  .computeIfAbsent(name.substring(space + 1), member -> new TreeMap<>())
                  .put(name.substring(0, space), figure);
            });

    return Panel.table(
        "vector-clock-gaps",
        "Vector Clock Gaps",
        List.copyOf(byMember.keySet()),
        DashboardQuerier.join(List.copyOf(byMember.values())));
  }

  private static String nodeAndMember(Labels labels) {
    return ClockSkewDashboard.machine(labels) + " " + labels.get("member");
  }
}
