package dev.skew.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.RoutineScript;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The series of each event in {@code routine.yaml}. Every event starts at 10 s. */
class RoutineCatalogIT {
  private static final List<CatalogEvent> EVENTS = new KubernetesSystem().routines();

  /** Without its requests, which no event needs. */
  private static final String PLAN =
      BundledText.read(KubernetesSystem.class, "plan.yaml").split("\nworkloads:", -1)[0];

  private static Scenario system(String sections, int minutes) {
    return TestScenarios.read("name: test\nduration: %dm\n%s\n".formatted(minutes, sections));
  }

  private static List<ApplicableFault> applicable(Scenario system, String name, boolean isOwn) {
    return ApplicableFaults.of(
            system,
            EVENTS.stream()
                .filter(each -> each.name().equals(name))
                .filter(each -> isOwn ? each.isOnOwnSystems() : each.isOnBuiltInSystem())
                .map(CatalogEvent::entry)
                .toList())
        .faults();
  }

  private static ScrapedScenario run(String name, boolean isOwn, int minutes) {
    Scenario system = system(PLAN, minutes);
    String command =
        PlannedFault.lasting(
            applicable(system, name, isOwn).get(0).fault().command(),
            Duration.ofMinutes(2).toMillis());
    return ScrapedScenario.of(
        system.withTimeline(List.of(RoutineScript.entry(name, 10, command))), List.of());
  }

  @ParameterizedTest
  @CsvSource({"false, default", "true, extra"})
  void aContainerWithoutLimitsHasALimitOfZeroOnlyInCadvisor(boolean isOwn, String namespace) {
    ScrapedScenario run = run("no-limits", isOwn, 1);

    assertThat(run.series("container_spec_memory_limit_bytes == 0", 60))
        .extracting(each -> each.get("namespace") + "/" + each.get("container"))
        .containsExactly(namespace + "/extra");
    assertThat(run.sum("container_memory_rss{container=\"extra\"}", 60)).isEqualTo(16 << 20);
    assertThat(run.series("kube_pod_container_resource_limits{container=\"extra\"}", 60)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, default", "true, extra"})
  void aPinnedAutoscalerIsActiveAndAtItsMaximum(boolean isOwn, String namespace) {
    ScrapedScenario run = run("pinned-autoscaler", isOwn, 2);
    String prefix = "kube_horizontalpodautoscaler_";

    assertThat(
            run.series(prefix + "status_current_replicas == " + prefix + "spec_max_replicas", 120))
        .extracting(each -> each.get("namespace"))
        .containsExactly(namespace);
    assertThat(
            run.sum(prefix + "status_condition{condition=\"ScalingActive\",status=\"true\"}", 120))
        .isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLongRolloutLacksOnePodAndKeepsProgressing(boolean isOwn) {
    ScrapedScenario run = run("long-rollout", isOwn, 21);

    for (String ready :
        List.of(
            "kube_deployment_status_replicas_available{deployment=\"extra\"}",
            "kube_statefulset_status_replicas_ready{statefulset=\"extra\"}")) {
      String updated = ready.replaceFirst("available|ready", "updated");
      assertThat(run.sum("min_over_time(" + ready + "[990s])", 1_045)).isEqualTo(9);
      assertThat(run.sum("min_over_time(changes(" + updated + "[3m])[15m:30s])", 1_045))
          .isPositive();
      assertThat(run.sum(ready, 1_260)).isEqualTo(10);
    }
    // A stateful set also counts a terminating pod as ready, so it lacks none between two steps.
    assertThat(
            run.sum(
                "max_over_time(kube_deployment_status_replicas_available{deployment='extra'}[990s])",
                1_045))
        .isEqualTo(9);
    assertThat(
            run.series(
                "kube_statefulset_status_current_revision unless kube_statefulset_status_update_revision",
                1_045))
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scaled-to-zero | kube_deployment_status_replicas_available == 0",
        "zero-quota | kube_resourcequota{type='used'} == ignoring (type) kube_resourcequota{type='hard'}"
      })
  void zeroesAreInAnotherNamespaceEvenInTheBuiltInCluster(String name, String query) {
    assertThat(run(name, false, 1).series(query, 60))
        .extracting(each -> each.get("namespace"))
        .containsExactly("extra");
  }

  @ParameterizedTest
  @CsvSource({"job-retry, false, 25", "old-failed-pod, true, 2"})
  void aRetriedJobSucceedsAndKeepsItsFailedPod(String name, boolean isOwn, int minutes) {
    ScrapedScenario run = run(name, isOwn, minutes);
    int end = 60 * minutes;

    assertThat(run.sum("kube_job_status_failed", end)).isEqualTo(1);
    assertThat(run.sum("kube_job_status_failed * kube_job_status_succeeded", end)).isEqualTo(1);
    assertThat(run.sum("kube_pod_status_phase{phase=\"Failed\"}", end)).isEqualTo(1);
    assertThat(run.series("kube_job_failed", end)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backoffLimit: 2 | backoffLimit: 0",
        "concurrencyPolicy: Forbid | suspend: true",
        "{ containers: [{ resources: *small | { restartPolicy: OnFailure, containers: [{ resources: *small"
      })
  void aJobThatGetsNoSecondPodIsNotRetried(String usual, String other) {
    assertThat(applicable(system(PLAN.replace(usual, other), 1), "job-retry", true)).isEmpty();
  }

  @Test
  void aNodeInMaintenanceIsCordonedAndDownForOverFifteenMinutes() {
    ScrapedScenario run = run("node-maintenance", false, 22);
    String ready = "kube_node_status_condition{condition=\"Ready\",status=\"true\"}";

    assertThat(run.sum("max_over_time(" + ready + "[16m])", 1_170)).isEqualTo(2);
    assertThat(run.series("kube_pod_info{node=\"kubernetes-0\"}", 100)).isEmpty();
    assertThat(
            run.series(
                "last_over_time((%s == 0 and on (node) kube_node_spec_unschedulable == 0)[22m:15s])"
                    .formatted(ready),
                1_320))
        .isEmpty();
    assertThat(run.sum(ready, 1_320)).isEqualTo(3);
    assertThat(run.sum("kube_node_spec_unschedulable", 1_320)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "second-kube-state-metrics, kube_pod_container_info, 6",
    "container-restart, container_memory_rss, 1"
  })
  void containersHaveTwoSeries(String name, String metric, int containers) {
    String query = "count by (pod) (%s{container=~\"web|store\"}) == 2".formatted(metric);

    assertThat(run(name, false, 2).series(query, 90)).hasSize(containers);
  }
}
