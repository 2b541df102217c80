package dev.skew.observe.dashboard;

import java.util.List;

/** The daily audit of partitions, versions, staleness and conflicts; all values should be zero. */
final class TruthAuditDashboard implements Dashboard {

  private static final String WITHOUT_LEADER = "count(etcd_server_has_leader == 0) or vector(0)";

  /** A quarantined node is marked down too, but it is not partitioned. */
  static final String MARKED_DOWN =
      """
      max(store_down_members - count without (node) (quarantined_node) or store_down_members)
      or vector(0)""";

  private static final String EXTRA_VERSIONS = TruthHealthDashboard.VERSIONS + " - 1";
  private static final String BACKLOG = "max(conflict_backlog)";

  private static final Limits MUST_BE_ZERO = Limits.above(0, 0);

  @Override
  public String name() {
    return "truth-audit";
  }

  @Override
  public String title() {
    return "Daily Truth Audit";
  }

  @Override
  public List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "partitioned-nodes",
            "Any partitioned nodes?",
            "0",
            new Row(
                "etcd members without a leader",
                querier.figure(Unit.COUNT, MUST_BE_ZERO, WITHOUT_LEADER)),
            new Row(
                "store nodes marked down by a peer",
                querier.figure(Unit.COUNT, MUST_BE_ZERO, MARKED_DOWN))),
        Panel.figures(
            "version-mismatch",
            "Any version mismatch?",
            "0",
            new Row(
                "extra versions running",
                querier.figure(Unit.COUNT, Limits.above(0, 1), EXTRA_VERSIONS))),
        Panel.figures(
            "replica-staleness",
            "Max replica staleness?",
            "below 3 s",
            new Row(
                "most stale replica",
                querier.figure(Unit.SECONDS, Limits.above(3, 5), TruthHealthDashboard.STALENESS))),
        Panel.figures(
            "conflict-backlog",
            "Conflict backlog size?",
            "0",
            new Row(
                "unresolved conflicts", querier.figure(Unit.COUNT, Limits.above(0, 50), BACKLOG))));
  }
}
