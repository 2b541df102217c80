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
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedScenarios;
import dev.skew.rehearse.tune.PlannedSystem;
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
class WorkloadRunbooksIT {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pod-crash-loop        | faulty-image web         | PodOOMKilled            | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-not-ready         | bad-probe store          | PodNotReady             | broken-rollout    | stateful set       | WORKLOAD=sts/store POD=store-2
          pod-crashing-image    | bad-release web          | PodCrashLooping         | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-wrong-image       | wrong-image web          | PodCannotStart          | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-missing-key       | missing-key web          | PodCannotStart          | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-liveness-probe    | bad-probe web            | PodCrashLooping         | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-memory-limit      | low-limit web            | PodOOMKilled            | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-cpu-limit         | low-limit web            | ContainerThrottled      | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-unschedulable     | high-request web         | PodUnschedulable        | broken-rollout    | deployment         | WORKLOAD=deploy/web
          pod-stale-secret      | stale-secret web         | DependencyFailing       | stale-secret      | -                  | WORKLOAD=deploy/web SECRET=web
          deployment-down       | wrong-image web          | RolloutStuck            | broken-rollout    | deployment         | WORKLOAD=deploy/web
          deployment-deleted    | deleted web              | WorkloadMissing         | missing-endpoints | no workload        | KIND=deployment NAME=web
          deployment-over-quota | resource-quota web       | QuotaExhausted          | pod-quota         | -                  | QUOTA=pod-limit RESOURCE=pods AMOUNT=20 WORKLOAD=deploy/web
          autoscaler-at-maximum | faulty-image web         | AutoscalerAtMaximum     | broken-rollout    | deployment         | WORKLOAD=deploy/web
          endpoints-missing     | wrong-selector web | ServiceWithoutEndpoints | missing-endpoints | labels differ      | NAME=web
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
    PlannedSystem plan = new KubernetesSystem().plans().get(0);
    PlanTiming lasting = new PlanTiming(0, 60_000, 3_600_000, 0);
    String text = PlannedScenarios.of(plan, fault, lasting).text();
    return TestScenarios.read(
        text.replaceAll("(?m)^ +for: 1h\\n| --duration 1h", "")
            .replace("duration: 1h1m", "duration: 17m"));
  }
}
