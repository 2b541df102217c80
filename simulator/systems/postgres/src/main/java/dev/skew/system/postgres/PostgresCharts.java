package dev.skew.system.postgres;

import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.scene.KeyChart;
import java.util.List;

/** The charts of PostgreSQL in the workspace. */
final class PostgresCharts {

  static final List<KeyChart> ALL =
      List.of(
          new KeyChart("Commits", Unit.PER_SECOND, "sum(rate(pg_stat_database_xact_commit[1m]))"),
          new KeyChart(
              "Replication lag", Unit.SECONDS, "max by (instance) (pg_replication_lag_seconds)"),
          new KeyChart("Connections", Unit.COUNT, "sum by (instance) (pg_stat_activity_count)"));

  private PostgresCharts() {}
}
