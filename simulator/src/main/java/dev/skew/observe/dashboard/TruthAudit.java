package dev.skew.observe.dashboard;

import java.util.List;

/** The four questions of a daily audit; all answers should be zero. */
final class TruthAudit implements Dashboard {

  private static final String WITHOUT_LEADER = "count(etcd_server_has_leader == 0) or vector(0)";

  /** A quarantined node is marked down too, but it is not partitioned. */
  static final String HELD_FOR_DOWN =
      """
      max(store_down_members - count without (node) (quarantined_node) or store_down_members)
      or vector(0)""";

  private static final String MORE_VERSIONS = TruthHealth.VERSIONS + " - 1";
  private static final String BACKLOG = "max(conflict_backlog)";

  private static final Limits NOT_ONE = Limits.above(0, 0);

  @Override
  public String name() {
    return "truth-audit";
  }

  @Override
  public String title() {
    return "Daily Truth Audit";
  }

  @Override
  public List<Panel> panels(Readings readings) {
    return List.of(
        Panel.figures(
            "Any partitioned nodes?",
            "0",
            new Row(
                "etcd members without a leader",
                readings.figure(Unit.COUNT, NOT_ONE, WITHOUT_LEADER)),
            new Row(
                "store nodes marked down by a peer",
                readings.figure(Unit.COUNT, NOT_ONE, HELD_FOR_DOWN))),
        Panel.figures(
            "Any version mismatch?",
            "0",
            new Row(
                "extra versions running",
                readings.figure(Unit.COUNT, Limits.above(0, 1), MORE_VERSIONS))),
        Panel.figures(
            "Max replica staleness?",
            "below 3 s",
            new Row(
                "most stale replica",
                readings.figure(Unit.SECONDS, Limits.above(3, 5), TruthHealth.STALENESS))),
        Panel.figures(
            "Conflict backlog size?",
            "0",
            new Row(
                "unresolved conflicts",
                readings.figure(Unit.COUNT, Limits.above(0, 50), BACKLOG))));
  }
}
