package dev.skew.system.kubernetes;

import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.scene.KeyChart;
import java.util.List;

/** The charts of a Kubernetes cluster in the workspace. */
final class KubernetesCharts {

  static final List<KeyChart> ALL =
      List.of(
          new KeyChart(
              "Ready nodes",
              Unit.COUNT,
              "sum(kube_node_status_condition{condition=\"Ready\", status=\"true\"})"),
          new KeyChart("Ready pods", Unit.COUNT, "sum(kube_pod_status_ready{condition=\"true\"})"));

  private KubernetesCharts() {}
}
