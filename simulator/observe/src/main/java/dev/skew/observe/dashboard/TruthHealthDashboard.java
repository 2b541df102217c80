package dev.skew.observe.dashboard;

import java.util.List;

/** Shows the consistency of the cluster in six panels and an overall score. */
final class TruthHealthDashboard {

  /** The fraction of store writes that did not reach a quorum. */
  static final String STORE_FAILURES =
      """
      (sum(increase(quorum_writes_total{result!="ok"}[5m])) or vector(0))
        / sum(increase(quorum_writes_total[5m]))""";

  private static final String WRITES = "grpc_method=~\"Put|Txn|DeleteRange\"";

  /** The fraction of etcd writes that failed. */
  static final String CONSENSUS_FAILURES =
      """
      (sum(increase(grpc_server_handled_total{%1$s, grpc_code!="OK"}[5m])) or vector(0))
        / sum(increase(grpc_server_handled_total{%1$s}[5m]))"""
          .formatted(WRITES);

  /** One series for each MySQL replica and each store node. */
  private static final String LAGS = "mysql_slave_lag_seconds or store_replication_lag_seconds";

  static final String LAG_P99 = "quantile(0.99, " + LAGS + ")";
  static final String STALENESS = "max(" + LAGS + ")";
  static final String RELEASED_STALENESS = "max(mysql_slave_lag_seconds)";

  /** A replica with a stopped SQL thread reports no lag, which is worse than high lag. */
  static final String STOPPED_REPLICAS =
      "sum((mysql_slave_status_slave_sql_running or mysql_slave_status_replica_sql_running) == bool 0)";

  /**
   * Entries that a member without a leader has appended but cannot commit; they may conflict with
   * the log of the others.
   */
  static final String FORK_LENGTH =
      "max(raft_uncommitted_entries * (etcd_server_has_leader == bool 0))";

  static final String QUARANTINED = "count(count by (node) (quarantined_node)) or vector(0)";

  static final String CONFLICTS = "sum(increase(conflicts_total[24h]))";
  static final String RESOLVED = "sum(increase(conflicts_resolved_total{by!=\"operator\"}[24h]))";
  static final String MANUAL = "sum(increase(conflicts_manual_total[24h]))";

  static final String VERSIONS = "count(count by (app_version) (app_info))";
  private static final String VERSION_FRACTIONS =
      "count by (app_version) (app_info) / scalar(count(app_info))";

  private static final String STORE_SUCCESS =
      "1 - ((%s) >= 0 or vector(0))".formatted(STORE_FAILURES);
  private static final String CONSENSUS_SUCCESS =
      "1 - ((%s) >= 0 or vector(0))".formatted(CONSENSUS_FAILURES);
  private static final String HAS_LEADER = "avg(etcd_server_has_leader) or vector(1)";

  /** Reaches 0 when a replica lags by 30 seconds. */
  private static final String FRESHNESS = "1 - clamp_max(" + STALENESS + " / 30, 1) or vector(1)";

  private static final String NOT_QUARANTINED =
      "1 - count(count by (node) (quarantined_node)) / count(app_info) or vector(1)";

  /** Each factor is a healthy fraction, and is 1 if its system is absent. */
  private static final String CONFIDENCE =
      "(%s)\n  * (%s)\n  * (%s)\n  * (%s)\n  * (%s)"
          .formatted(STORE_SUCCESS, CONSENSUS_SUCCESS, HAS_LEADER, FRESHNESS, NOT_QUARANTINED);

  private static final Limits FAILURE_LIMITS = Limits.above(0.005, 0.01);
  private static final Limits SCORE_LIMITS = Limits.below(0.99, 0.9);

  private TruthHealthDashboard() {}

  static List<Panel> panels(DashboardQuerier querier) {
    return List.of(
        Panel.figures(
            "quorum-failures",
            "Write Quorum Failures",
            "below 1 % over 5m",
            querier.row("quorum store", Unit.SHARE, FAILURE_LIMITS, STORE_FAILURES),
            querier.row("etcd", Unit.SHARE, FAILURE_LIMITS, CONSENSUS_FAILURES)),
        Panel.figures(
            "consistency-lag",
            "P99 Consistency Lag",
            "below 5 s",
            querier.row("replica lag", Unit.SECONDS, Limits.above(3, 5), LAG_P99),
            querier.row(
                "stopped MySQL replicas", Unit.COUNT, Limits.above(0, 0), STOPPED_REPLICAS)),
        Panel.figures(
            "fork-length",
            "Fork Length",
            "at most 1 entry",
            querier.row(
                "uncommitted entries without a leader",
                Unit.COUNT,
                Limits.above(1, 2),
                FORK_LENGTH)),
        Panel.figures(
            "byzantine-alerts",
            "Byzantine Alerts",
            "0",
            querier.row("quarantined nodes", Unit.COUNT, Limits.above(0, 1), QUARANTINED)),
        Panel.figures(
            "conflict-resolution",
            "Conflict Resolution",
            "at most 10 manual per day",
            querier.row("conflicts (24h)", Unit.COUNT, Limits.NONE, CONFLICTS),
            querier.row("auto-resolved", Unit.COUNT, Limits.NONE, RESOLVED),
            querier.row("manual", Unit.COUNT, Limits.above(10, 50), MANUAL)),
        Panel.bars(
            "versions",
            "Version Distribution",
            "at most 2 versions",
            querier.rows("app_version", Unit.SHARE, Limits.NONE, VERSION_FRACTIONS)),
        Panel.figures(
            "confidence",
            "Truth Confidence Score",
            "above 99 %",
            querier.row("overall score", Unit.SHARE, SCORE_LIMITS, CONFIDENCE),
            querier.row("store write success rate", Unit.SHARE, SCORE_LIMITS, STORE_SUCCESS),
            querier.row("etcd write success rate", Unit.SHARE, SCORE_LIMITS, CONSENSUS_SUCCESS),
            querier.row("etcd members with a leader", Unit.SHARE, SCORE_LIMITS, HAS_LEADER),
            querier.row("replica freshness", Unit.SHARE, SCORE_LIMITS, FRESHNESS),
            querier.row("nodes not quarantined", Unit.SHARE, SCORE_LIMITS, NOT_QUARANTINED)));
  }
}
