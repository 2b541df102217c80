package dev.skew.observe.dashboard;

import java.util.List;

/** The daily audit of partitions, versions, staleness and conflicts; all values should be zero. */
final class TruthAuditDashboard {

  private static final String WITHOUT_LEADER = "count(etcd_server_has_leader == 0) or vector(0)";

  /** A quarantined node is marked down too, but it is not partitioned. */
  static final String MARKED_DOWN =
      """
      max(store_down_members - count without (node) (quarantined_node) or store_down_members)
      or vector(0)""";

  private static final String EXTRA_VERSIONS = TruthHealthDashboard.VERSIONS + " - 1";
  private static final String BACKLOG = "max(conflict_backlog)";

  private static final Limits MUST_BE_ZERO = Limits.above(0, 0);

  private TruthAuditDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "partitioned-nodes",
            "Any partitioned nodes?",
            "0",
            querier.row("etcd members without a leader", Unit.COUNT, MUST_BE_ZERO, WITHOUT_LEADER),
            querier.row(
                "store nodes marked down by a peer", Unit.COUNT, MUST_BE_ZERO, MARKED_DOWN)),
        Panel.figures(
            "version-mismatch",
            "Any version mismatch?",
            "0",
            querier.row("extra versions running", Unit.COUNT, Limits.above(0, 1), EXTRA_VERSIONS)),
        Panel.figures(
            "replica-staleness",
            "Max replica staleness?",
            "below 3 s",
            querier.row(
                "most stale replica",
                Unit.SECONDS,
                Limits.above(3, 5),
                TruthHealthDashboard.STALENESS)),
        Panel.figures(
            "conflict-backlog",
            "Conflict backlog size?",
            "0",
            querier.row("unresolved conflicts", Unit.COUNT, Limits.above(0, 50), BACKLOG)));
  }
}
