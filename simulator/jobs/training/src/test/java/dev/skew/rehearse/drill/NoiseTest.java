package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSeeds;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.TimelineEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  private static final long ADA = SystemSeeds.combine(0, 123);
  private static final long BEN = SystemSeeds.combine(0, 456);

  private static DrillSession begin(String text) {
    return begin(text, 1);
  }

  private static DrillSession begin(String text, long seed) {
    Scenario scenario = TestScenarios.read(text);
    return new DrillSession(
        RunRequest.of(scenario, seed),
        AlertingConfig.of(scenario.builtInRules()),
        RunListener.NONE);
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

  @ParameterizedTest
  @ValueSource(longs = {1, 10_000_000_123L})
  void historyContinuesInTheRunAndChangesNoAlert(long seed) {
    try (DrillSession live = begin(MACHINES, seed);
        DrillSession scripted = begin(MACHINES, seed)) {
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
  void drillsWithOneSystemShareTheirCalibration() {
    String other =
        PODS.replace("name: noise", "name: other")
            .replace("level: 1", "level: 2, title: Other")
            .replace("at: 60s", "at: 90s");
    Calibration first = calibrate(PODS, ADA);

    assertThat(calibrate(other, BEN)).isSameAs(first);
    assertThat(calibrate(PODS, SystemSeeds.combine(1, 123))).isNotSameAs(first);
  }

  private static Calibration calibrate(String text, long seed) {
    return Calibration.of(TestScenarios.read(text), seed, new Simulation());
  }

  @Test
  void aSharedPastHasTheTargetsOfEachRun() {
    for (String text : List.of(MACHINES, PODS)) {
      try (DrillSession drill = begin(text, BEN)) {
        drill.bastion().monitoring().addBackdrop();
        drill.advanceTo(55 * SimTime.SECOND);

        assertThat(value(drill, "count(up and up offset 1h)"))
            .isEqualTo(value(drill, "count(up or up offset 1h)"));
        assertThat(value(drill, "sum(changes(process_start_time_seconds[1h]))")).isZero();
      }
    }
  }

  @Test
  void seedsOfOneSystemDifferOnlyInTheirIncident() {
    String text = PODS.replace("at: 60s", "at: [10s, 20s]");

    assertThat(traceHash(text, ADA, 9)).isEqualTo(traceHash(text, BEN, 9));
    assertThat(traceHash(text, ADA, 21)).isNotEqualTo(traceHash(text, BEN, 21));
  }

  @Test
  void harmlessChangesInASharedSystemAvoidTheCauseOfEachSeed() {
    Scenario scenario =
        TestScenarios.read(
            """
      name: causes
      duration: 3m
      topology: { nodes: [{ role: service, service: web }, { role: service, service: cart }] }
      services: { graph: [{ name: web }, { name: cart }] }
      timeline:
        - { cause: web, at: 60s, fault: chaos service release --service web --version v3.0.0 --fail 100% }
        - { cause: cart, at: 60s, fault: chaos service release --service cart --version v3.0.0 --fail 100% }
      drill: { level: 1 }
      """);

    for (long seed = ADA; seed < ADA + 3; seed++) {
      assertThat(routineEvents(scenario, seed))
          .anyMatch(id -> id.startsWith("routine-change-"))
          .doesNotContain("routine-change-" + scenario.cause(seed).orElseThrow());
    }
  }

  private static List<String> routineEvents(Scenario scenario, long seed) {
    List<TimelineEntry> entries = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            cluster.deployments().forEach(each -> entries.addAll(each.routineEvents()));
            return List.of();
          }
        };
    Run.begin(RunRequest.of(scenario, seed), listener).close();
    return entries.stream().map(TimelineEntry::id).toList();
  }

  private static String traceHash(String text, long seed, int seconds) {
    RunRequest request =
        new RunRequest(
            TestScenarios.read(text), seed, List.of(), OptionalLong.of(seconds * SimTime.SECOND));
    return new Simulation().run(request, RunListener.NONE).traceHash();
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
