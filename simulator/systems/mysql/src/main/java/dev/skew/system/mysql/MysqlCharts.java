package dev.skew.system.mysql;

import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.scene.KeyChart;
import java.util.List;

/** The charts of MySQL in the workspace. */
final class MysqlCharts {

  static final List<KeyChart> ALL =
      List.of(
          new KeyChart("Writable servers", Unit.COUNT, "sum(1 - mysql_global_variables_read_only)"),
          new KeyChart(
              "Replication lag",
              Unit.SECONDS,
              "max by (instance) (mysql_slave_status_seconds_behind_master"
                  + " or mysql_slave_status_seconds_behind_source)"),
          new KeyChart("Queries", Unit.PER_SECOND, "sum(rate(mysql_global_status_queries[1m]))"));

  private MysqlCharts() {}
}
