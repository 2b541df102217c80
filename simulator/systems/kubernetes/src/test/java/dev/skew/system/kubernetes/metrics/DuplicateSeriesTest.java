package dev.skew.system.kubernetes.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.monitor.ScrapedScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateSeriesTest {
  private static final String KILL = "chaos kube kill --object deployment/web --once";
  private static final String USAGE = "container_memory_working_set_bytes{container=\"web\"}";

  private static ScrapedScenario run(String command, String more) {
    return ScrapedScenario.of(
        """
        name: duplicates
        duration: 7m
        topology: { nodes: [{ role: kubernetes, count: 1 }] }
        kubernetes: { objects: [{ kind: Deployment, metadata: { name: web } }] }
        timeline: [{ at: 1m, fault: "%s" }]
        %s
        """
            .formatted(command, more));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "history: 1h"})
  void aSecondInstanceExportsTheSameObjectsUntilItLeaves(String more) {
    String duplicate = "chaos scrape duplicate --duration 1m";
    ScrapedScenario run = run(duplicate + " && sleep 3m && " + duplicate, more);

    assertThat(run.series("kube_pod_info", 55)).hasSize(1);
    assertThat(run.series("kube_pod_info", 110))
        .extracting(each -> each.get("instance"))
        .containsExactlyInAnyOrder("kube-state-metrics:8080", "kube-state-metrics-2:8080");
    assertThat(run.sum("count without (instance) (kube_pod_info) == 2", 110)).isEqualTo(2);
    assertThat(run.series("kube_pod_info", 150)).hasSize(1);
    assertThat(run.series("kube_pod_info", 290)).hasSize(2);
  }

  @Test
  void theSeriesOfARestartedContainerEndAtTheNextScrape() {
    assertThat(run(KILL, "").series(USAGE, 90)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "history: 1h"})
  void measurementsLingerForTheLookbackButSpecificationsDoNot(String more) {
    ScrapedScenario run = run("chaos scrape linger --duration 1m && sleep 10s && " + KILL, more);

    assertThat(run.series(USAGE, 340))
        .extracting(each -> each.get("id"))
        .hasSize(2)
        .doesNotHaveDuplicates();
    assertThat(run.series("container_spec_memory_limit_bytes", 100)).hasSize(1);
    assertThat(run.series(USAGE, 375)).hasSize(1);
  }
}
