package dev.skew.system.etcd;

import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.scene.KeyChart;
import java.util.List;

/** The charts of etcd in the workspace. */
final class EtcdCharts {

  static final List<KeyChart> ALL =
      List.of(
          new KeyChart("Members with a leader", Unit.COUNT, "sum(etcd_server_has_leader)"),
          new KeyChart(
              "Commits",
              Unit.PER_SECOND,
              "clamp_min(max(deriv(etcd_server_proposals_committed_total[1m])), 0)"),
          new KeyChart(
              "Leader changes in 5 minutes",
              Unit.COUNT,
              "round(max(increase(etcd_server_leader_changes_seen_total[5m])))"));

  private EtcdCharts() {}
}
