package dev.skew.system.kubernetes.fault;

import static dev.skew.rehearse.simulation.TestScenarios.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.judge.AlertCases;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.Routing;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.Tunings;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The alerts of the Kubernetes mixin fire under faults, and no alert fires during routine work. */
@Tag("soak")
class ClusterAlertsIT {
  private static final MonitoringProfile PROFILE =
      MonitoringProfile.builtIn("kube-prometheus").orElseThrow();

  /** Each timeline with the alerts that it must fire, and their severity where two share a name. */
  private record Case(String duration, List<String> faults, List<String> alerts) {
    Case(String duration, List<String> faults, String... alerts) {
      this(duration, faults, List.of(alerts));
    }
  }

  private static final List<Case> CASES =
      List.of(
          new Case(
              "80m",
              List.of(
                  "kube break --object deploy/worker --with leaking-image --amount 3Mi",
                  "kube break --object deploy/api-gw --with wrong-image",
                  "kube break --object cronjob/report --with crashing-image",
                  "kube patch --object cronjob/report --patch \"{spec: {schedule: ''5 * * * *''}}\"",
                  "kube break --object deploy/svc-order --with busy-image",
                  "kube fill --object sts/store --to 98%",
                  "kube fill --object sts/store --to 98% --inodes"),
              "KubePodCrashLooping",
              "KubeDeploymentRolloutStuck",
              "KubeContainerWaiting",
              "KubePodNotReady",
              "KubeJobFailed",
              "KubeHpaMaxedOut",
              "CPUThrottlingHigh",
              "KubePersistentVolumeFillingUp critical",
              "KubePersistentVolumeFillingUp warning",
              "KubePersistentVolumeInodesFillingUp critical",
              "KubePersistentVolumeInodesFillingUp warning"),
          new Case(
              "35m",
              List.of(
                  "kube break --object sts/store --with readiness-probe",
                  "kube patch --object deploy/api-gw --patch \"{spec: {strategy: {rollingUpdate: {maxUnavailable: 2}}}}\"",
                  "kube break --object deploy/api-gw --with cpu-request --amount 100",
                  "kube break --object deploy/worker --with memory-request --amount 1Ti",
                  "kube patch --object quota/pods --patch \"{spec: {hard: {requests.cpu: 1000, requests.memory: 10Ti}}}\""),
              "KubeStatefulSetReplicasMismatch",
              "KubeStatefulSetUpdateNotRolledOut",
              "KubeDeploymentReplicasMismatch",
              "KubePdbNotEnoughHealthyPods",
              "KubeCPUOvercommit",
              "KubeMemoryOvercommit",
              "KubeCPUQuotaOvercommit",
              "KubeMemoryQuotaOvercommit"),
          new Case(
              "25m",
              List.of(
                  "kube break --object cronjob/report --with quota",
                  "kube patch --object quota/pods --patch \"{spec: {hard: {pods: 9, requests.cpu: 1900m}}}\""),
              "KubeQuotaExceeded",
              "KubeQuotaFullyUsed",
              "KubeQuotaAlmostFull"),
          new Case(
              "40m",
              List.of(
                  "kube patch --object deploy/svc-order --patch \"{spec: {template: {spec: {containers: [{name: svc-order, resources: null}]}}}}\""
                      + " && sleep 2m && chaos kube scale --object deploy/svc-order --replicas 3",
                  "kube delete --object quota/pods",
                  "kube apply --manifest \"{apiVersion: apps/v1, kind: Deployment, metadata: {name: many}, spec: {replicas: 110,"
                      + " selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {nodeSelector: {kubernetes.io/hostname: kubernetes-0},"
                      + " containers: [{name: a, image: registry.example/worker:v2.1.0}]}}}}\""),
              "KubeHpaReplicasMismatch",
              "KubeletTooManyPods"),
          new Case(
              "45m",
              List.of(
                  "node crash --nodes kubernetes-0",
                  "node disk --fault full --nodes kubernetes-1",
                  String.join(
                      " && sleep 4m && chaos ",
                      Collections.nCopies(10, "node crash --nodes kubernetes-2 --duration 90s"))),
              "KubeNodeNotReady",
              "KubeNodeUnreachable",
              "KubeletInstanceUnreachable",
              "KubeNodePressure",
              "KubeNodeEviction",
              "KubeNodeReadinessFlapping"),
          new Case("20m", List.of("node crash --nodes all --role kubernetes"), "KubeletDown"),
          new Case(
              "740m",
              List.of(
                  "workload --factor 0", "kube break --object cronjob/report --with hanging-image"),
              "KubeJobNotCompleted"));

  private static List<RuleGroup> mixin() throws Exception {
    return PublicRules.read("mixins/kubernetes-rules.yaml", "mixins/kubernetes-alerts.yaml");
  }

  /** The alerts that {@code skew check --no-adopt} calls testable. */
  private static List<Rule.Alerting> testable(List<RuleGroup> groups) {
    SelectorCoverage coverage = ReferenceSeries.coverage(groups, PROFILE);
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .filter(rule -> rule instanceof Rule.Alerting && coverage.of(rule).isTestable())
        .map(Rule.Alerting.class::cast)
        .toList();
  }

  /** Each alert that fires, by its name and also with its severity. */
  private static Set<String> fired(Scenario scenario, List<RuleGroup> groups) {
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring = new Monitoring(request, groups);
    monitoring.restrictTo(groups);
    new Simulation().run(request, monitoring);
    return monitoring.episodes().stream()
        .filter(each -> each.firedAtMillis().isPresent())
        .flatMap(
            each ->
                Stream.of(each.alertName(), each.alertName() + " " + each.labels().get("severity")))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Scenario scenario(String duration, Stream<String> entries) {
    return TestScenarios.read(
        WatchedCluster.scenario(duration, entries.collect(Collectors.joining())));
  }

  @Test
  void everyTestableAlertOfTheMixinHasACase() throws Exception {
    assertThat(testable(mixin()).stream().map(Rule::name))
        .hasSizeGreaterThanOrEqualTo(28)
        .containsExactlyInAnyOrderElementsOf(
            CASES.stream()
                .flatMap(each -> each.alerts().stream())
                .map(each -> each.split(" ", -1)[0])
                .toList());
  }

  static IntStream cases() {
    return IntStream.range(0, CASES.size());
  }

  @ParameterizedTest
  @MethodSource("cases")
  void faultsFireTheAlertsOfTheMixin(int index) throws Exception {
    Case test = CASES.get(index);
    Scenario scenario =
        scenario(test.duration(), test.faults().stream().map(each -> entry(60, "chaos " + each)));

    assertThat(fired(scenario.withMonitoring(PROFILE), mixin())).containsAll(test.alerts());
  }

  /**
   * Two rounds of rollouts, scale-ups and node maintenance, and then time for any alert to fire.
   */
  private static Scenario routine() {
    List<String> entries = new ArrayList<>();
    for (int start : List.of(60, 1_200)) {
      for (String workload :
          List.of("deploy/api-gw", "deploy/svc-order", "deploy/worker", "sts/store")) {
        entries.add(entry(start, "chaos kube restart --object " + workload));
        entries.add(
            entry(
                start + 120,
                "chaos kube scale --replicas %d --object %s"
                    .formatted(start == 60 ? 3 : 4, workload)));
      }
      for (int node = 0; node < 3; node++) {
        entries.add(
            entry(
                start + 240 + 300 * node,
                "chaos kube drain --duration 280s --nodes kubernetes-" + node));
        entries.add(
            entry(
                start + 330 + 300 * node,
                "chaos node crash --duration 90s --nodes kubernetes-" + node));
      }
    }
    return scenario("60m", entries.stream());
  }

  @Test
  void theMixinIsSilentDuringRoutineWork() throws Exception {
    List<String> names = testable(mixin()).stream().map(Rule::name).toList();

    assertThat(fired(routine().withMonitoring(PROFILE), mixin()))
        .doesNotContainAnyElementsOf(names);
  }

  @Test
  void theBuiltInRulesAreSilentDuringRoutineWork() {
    assertThat(fired(routine(), RulePack.KUBERNETES.groups())).isEmpty();
  }

  /** At the kubelet's longest back-off, a range of five minutes is sometimes without a restart. */
  @ParameterizedTest
  @EnumSource(names = {"V2", "V3"})
  void aRuleOnRestartsInFiveMinutesMissesACrashLoop(Model model) {
    RuleSet rules = AlertCases.read(AlertCases.text("restart-window.rules.yml"), Routing.usual());
    TuningPlan plan =
        TuningPlan.of(rules, Optional.empty(), MonitoringProfile.DEFAULT, model, /* adopts= */ true)
            .only(List.of("pod-crash-loop"));

    Tuning tuning = Tunings.tune(plan.setup(rules, Seeds.of(1, 4)), "off");

    assertThat(tuning.rules().get(0).verdict().kind()).isEqualTo(Verdict.Kind.MISSED);
    assertThat(tuning.rules().get(0).silence().orElseThrow().reason())
        .startsWith("pending for at most");
  }
}
