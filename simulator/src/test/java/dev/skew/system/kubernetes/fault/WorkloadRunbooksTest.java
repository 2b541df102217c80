package dev.skew.system.kubernetes.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScriptedDrills;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.system.kubernetes.KubernetesSystem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A built-in alert reports each planned fault, and the commands of its runbook resolve the drill.
 */
@Tag("soak")
class WorkloadRunbooksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pod-crash-loop        | faulty-image api-gw      | PodOOMKilled            | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-not-ready         | bad-probe store          | PodNotReady             | broken-rollout    | stateful set       | WORKLOAD=sts/store POD=store-2
          pod-crashing-image    | bad-release api-gw       | PodCrashLooping         | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-wrong-image       | wrong-image api-gw       | PodCannotStart          | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-missing-key       | missing-key api-gw       | PodCannotStart          | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-liveness-probe    | bad-probe api-gw         | PodCrashLooping         | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-memory-limit      | low-limit api-gw         | PodOOMKilled            | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-cpu-limit         | low-limit worker         | ContainerThrottled      | broken-rollout    | deployment         | WORKLOAD=deploy/worker
          pod-unschedulable     | high-request api-gw      | PodUnschedulable        | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          pod-stale-secret      | stale-secret api-gw      | DependencyFailing       | stale-secret      | -                  | WORKLOAD=deploy/api-gw SECRET=api-gw
          deployment-down       | wrong-image api-gw       | RolloutStuck            | broken-rollout    | deployment         | WORKLOAD=deploy/api-gw
          deployment-deleted    | deleted worker           | WorkloadMissing         | missing-endpoints | no workload        | KIND=deployment NAME=worker
          deployment-over-quota | resource-quota api-gw    | QuotaExhausted          | pod-quota         | -                  | QUOTA=pod-limit RESOURCE=pods AMOUNT=20 WORKLOAD=deploy/api-gw
          autoscaler-at-maximum | faulty-image svc-order   | AutoscalerAtMaximum     | broken-rollout    | deployment         | WORKLOAD=deploy/svc-order
          endpoints-missing     | wrong-selector svc-order | ServiceWithoutEndpoints | missing-endpoints | labels differ      | NAME=svc-order
          job-failing           | failed-job report        | CronJobNotSucceeding    | cron-job          | job fails or hangs | NAME=report JOB=$(kubectl get jobs -o jsonpath={.items[-1].metadata.name})
          job-hanging           | faulty-image report      | CronJobNotSucceeding    | cron-job          | job fails or hangs | NAME=report JOB=$(kubectl get jobs -o jsonpath={.items[-1].metadata.name})
          job-suspended         | stopped-job report       | CronJobSuspended        | cron-job          | suspended          | NAME=report
          volume-full           | full-volume store        | VolumeAlmostFull        | full-volume       | -                  | CLAIM=data-store-0 SIZE=20Gi
          volume-inodes-full    | full-volume store        | VolumeAlmostFull        | full-volume       | -                  | CLAIM=data-store-0 SIZE=20Gi
          """)
  void theRunbookResolvesTheDrill(
      String fault, String claim, String alert, String runbook, String choice, String variables)
      throws Exception {
    Scenario scenario = scenarioWith(fault);
    Runbook steps =
        RunbookPack.standard().stream()
            .filter(each -> each.name().equals(runbook))
            .findFirst()
            .orElseThrow();
    String script =
        Stream.concat(
                Stream.of("alerts", "claim " + claim, variables),
                steps.steps().stream()
                    .filter(step -> List.of("", choice).contains(step.answer()))
                    .map(step -> step.command()))
            .map(line -> "13m " + line + "\n")
            .collect(Collectors.joining());

    PlayedDrill drill =
        ScriptedDrills.play(
            RunRequest.of(scenario, 1),
            DrillScript.read("walk", script, scenario),
            RunListener.NONE);

    assertThat(drill.answers().get(0).answer().out()).contains(alert);
    assertThat(drill.answers())
        .allSatisfy(each -> assertThat(each.answer().exitCode()).as("%s", each).isZero());
    assertThat(drill.score().claims()).singleElement().matches(Score.CheckedClaim::isCorrect);
    assertThat(drill.score().outcome().orElseThrow().remaining()).isEmpty();
    assertThat(drill.score().outcome().orElseThrow().isResolved()).isTrue();
  }

  private static Scenario scenarioWith(String fault) {
    PlannedFault planned =
        new KubernetesSystem()
            .plans().get(0).faults().stream()
                .filter(each -> each.name().equals(fault))
                .findFirst()
                .orElseThrow();
    return TestScenarios.read(
        WatchedCluster.scenario(
            "17m", "  - { at: 1m, fault: '%s' }".formatted(planned.command().replace("'", "''"))));
  }
}
