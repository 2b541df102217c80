package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

/** The warnings, deploys and history around a course drill. */
class NoiseTest {

  private static final String DRILL =
      """
      name: noise
      duration: 3m
      topology: { nodes: [%s, { role: client }] }
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 2/s }, start: 5s }]
      timeline: [{ at: 60s, fault: chaos service release --service web --version v2.2.0 --fail 100%% }]
      drill: { level: 1 }
      %s
      """;
  private static final String MACHINES = DRILL.formatted("{ role: service, service: web }", "");
  private static final String PODS =
      DRILL.formatted(
          "{ role: kubernetes, count: 2 }",
          "kubernetes: { objects: [{ kind: Deployment, metadata: { name: web }, spec: { replicas: 2 } }] }");

  private static DrillSession begin(String text) {
    Scenario scenario = TestScenarios.read(text);
    return new DrillSession(
        RunRequest.of(scenario, 1), AlertingConfig.of(scenario.builtInRules()), RunListener.NONE);
  }

  private static String run(DrillSession drill, String line) {
    ShellAnswer answer = drill.type("ada", line);
    assertThat(answer.exitCode()).as(answer.text()).isZero();
    return answer.out();
  }

  private static double value(DrillSession drill, String query) {
    String[] words = run(drill, "promql '" + query + "'").strip().split("\\s+", -1);
    return Double.parseDouble(words[words.length - 1]);
  }

  @Test
  void historyContinuesInTheRunAndChangesNoAlert() {
    try (DrillSession live = begin(MACHINES);
        DrillSession scripted = begin(MACHINES)) {
      live.bastion().monitoring().addBackdrop();
      live.advanceTo(150 * SimTime.SECOND);
      scripted.advanceTo(150 * SimTime.SECOND);

      assertThat(run(live, "alerts"))
          .isEqualTo(run(scripted, "alerts"))
          .containsPattern("firing +Host(FileDescriptors|Conntrack)High.*warn")
          .doesNotContain("on-call: Host");
      String requests = "http_server_request_duration_seconds_count";
      assertThat(value(live, "sum(rate(" + requests + "[1h] offset 22h))"))
          .isCloseTo(2, within(0.5));
      assertThat(value(live, "sum(rate(" + requests + "[4m]))")).isCloseTo(2, within(0.5));
      assertThat(value(live, "sum(resets(" + requests + "[1h]))")).isZero();
      assertThat(value(live, "min(time() - process_start_time_seconds)")).isGreaterThan(86_400);
      assertThat(value(scripted, "count(up offset 1h) or vector(0)")).isZero();
    }
  }

  @Test
  void aHarmlessReleasePrecedesTheBadOne() {
    try (DrillSession drill = begin(MACHINES)) {
      drill.advanceTo(70 * SimTime.SECOND);
      assertThat(run(drill, "kubectl rollout history deployment/web")).containsPattern("(?m)^3 ");
      run(drill, "kubectl rollout undo deployment/web");
      assertThat(run(drill, "kubectl get deployment web -o wide")).contains("v2.1.1");
    }
  }

  @Test
  void deploymentsHaveEarlierRevisionsThatWork() {
    try (DrillSession drill = begin(PODS)) {
      drill.advanceTo(10 * SimTime.SECOND);
      assertThat(run(drill, "kubectl get events")).containsPattern("\\d+m.* ScalingReplicaSet");
      assertThat(run(drill, "kubectl get pods")).containsPattern("web-.* 1/1 +Running +0 +\\d+m");
      run(drill, "kubectl rollout undo deployment/web && kubectl rollout status deployment/web");
      assertThat(run(drill, "kubectl get deployment web -o wide")).contains("v2.0.3");
    }
  }
}
