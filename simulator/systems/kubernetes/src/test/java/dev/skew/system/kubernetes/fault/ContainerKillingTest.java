package dev.skew.system.kubernetes.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerKillingTest {
  private static final String RESTARTS = "kube_pod_container_status_restarts_total";
  private static final String SCENARIO =
      """
      name: killed
      duration: 6m
      topology: { nodes: [{ role: kubernetes, count: 1 }] }
      kubernetes:
        objects: [{ kind: Deployment, metadata: { name: web }, spec: { replicas: 3 } }]
      timeline: [{ at: 30s, fault: "%s" }]
      """;

  private static ScrapedScenario kill(String flags) {
    return ScrapedScenario.of(
        SCENARIO.formatted("chaos kube kill --object deployment/web " + flags));
  }

  @Test
  void onePodRunsBetweenGrowingBackOffs() {
    ScrapedScenario run = kill("--duration 5m");

    // It starts again after 0, 10, 20, 40 and 80 s, and runs for 30 s each time.
    assertThat(run.series(RESTARTS + " > 0", 330)).hasSize(1);
    assertThat(run.sum(RESTARTS, 330)).isEqualTo(5);
    assertThat(run.sum("kube_pod_container_status_running", 280)).isEqualTo(2);
    assertThat(run.sum("kube_pod_container_status_running", 330)).isEqualTo(3);
    assertThat(run.series("kube_pod_container_status_waiting_reason", 280))
        .extracting(each -> each.get("reason"))
        .containsExactly("CrashLoopBackOff");
  }

  @ParameterizedTest
  @CsvSource({"--once, Error", "--once --oom, OOMKilled"})
  void aSingleKillLeavesItsReason(String flags, String reason) {
    ScrapedScenario run = kill(flags);

    assertThat(run.sum(RESTARTS, 360)).isEqualTo(1);
    assertThat(run.sum("kube_pod_container_status_last_terminated_exitcode", 360)).isEqualTo(137);
    assertThat(run.series("kube_pod_container_status_last_terminated_reason", 360))
        .extracting(each -> each.get("reason"))
        .containsExactly(reason);
  }

  @Test
  void itWaitsWhileTheNodeIsDown() {
    ScrapedScenario run =
        ScrapedScenario.of(
            SCENARIO.formatted(
                "chaos node crash --nodes kubernetes-0 --duration 30s"
                    + " && chaos kube kill --object deployment/web --oom --duration 20s"));

    assertThat(run.series("kube_pod_container_status_last_terminated_reason", 120))
        .extracting(each -> each.get("reason"))
        .containsOnly("Unknown");
  }

  @ParameterizedTest
  @CsvSource({
    "kill --object deployment/wev, deployment/web",
    "kill --object secret/web, expected a deployment or statefulset or cronjob",
    "publish --image agent, such as agent:v1"
  })
  void invalidCommandsAreRejected(String command, String hint) {
    assertThatThrownBy(
            () -> ScenarioReader.read("s.yaml", SCENARIO.formatted("chaos kube " + command)))
        .hasMessageContaining(hint);
  }
}
