package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import org.junit.jupiter.api.Test;

/** A node_exporter that runs beside a container, and so outlives the simulated machine. */
class SeparateExporterIT {

  private static final String SYSTEM =
      """
      topology: { nodes: [{ role: etcd, count: 3 }] }
      monitoring: { jobs: { node: { responds: always } } }
      """;

  @Test
  void aMachineThatIsOffDoesNotLookBusy() {
    try (Terminal shell = new Terminal(SYSTEM)) {
      shell.type("chaos node crash --kind power --nodes etcd-2; sleep 120");

      assertThat(shell.text("promql 'up{job=\"node\"} == 1'")).contains("etcd-2");
      assertThat(shell.text("promql 'rate(node_cpu_seconds_total{mode=\"idle\"}[1m])'"))
          .contains("etcd-0")
          .doesNotContain("etcd-2");
    }
  }
}
