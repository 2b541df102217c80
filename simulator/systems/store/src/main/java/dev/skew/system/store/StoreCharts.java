package dev.skew.system.store;

import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.scene.KeyChart;
import java.util.List;

/** The charts of the store in the workspace. */
final class StoreCharts {

  static final List<KeyChart> ALL =
      List.of(
          new KeyChart(
              "Failed writes",
              Unit.SHARE,
              "(sum(rate(quorum_writes_total{result!=\"ok\"}[1m])) or vector(0))"
                  + " / (sum(rate(quorum_writes_total[1m])) > 0)"),
          new KeyChart(
              "Replication lag", Unit.SECONDS, "max by (instance) (store_replication_lag_seconds)"),
          new KeyChart("Peers marked down", Unit.COUNT, "max by (instance) (store_down_members)"));

  private StoreCharts() {}
}
