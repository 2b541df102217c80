package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.telemetry.Labels;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The alerts on kube-state-metrics fire for the objects that fail, and for no others. */
class KubernetesAlertsIT {

  private static final String MIXIN = "mixins/kubernetes-alerts.yaml";

  /** These are absent() of components that are not simulated. */
  private static final Set<String> CONTROL_PLANE =
      Set.of("KubeAPIDown", "KubeSchedulerDown", "KubeControllerManagerDown", "KubeProxyDown");

  private static final String CLUSTER =
      """
      name: kubernetes
      duration: 65m
      monitoring: kube-prometheus
      topology:
        nodes:
          - { role: service, service: web, count: 4 }
          - { role: service, service: api }
          - { role: store, count: 4, version: v2.1.0 }
      services: { graph: [{ name: web }, { name: api }], edges: [{ from: web, to: api }] }
      timeline:
      """;

  private static final String FAULTS =
      """
        - { at: 1m, fault: chaos node crash --nodes web-0 }
        - { at: 1m, every: 4m, until: 40m, fault: chaos node crash --nodes web-1 --duration 90s }
        - { at: 1m, fault: chaos host memory-leak --process server --rate 1GiB/s --nodes web-2 }
        - { at: 1m, fault: chaos node restart --down 2h --nodes api-0 }
        - { at: 1m, fault: 'chaos deploy --version mixed --ratio 75:25' }
        - { at: 5m, fault: chaos node disk --fault full --nodes store-0 }
        - { at: 5m, fault: 'chaos node pause --nodes store-1,store-2' }
      """;

  private static final String ROUTINE =
      """
        - { at: 1m, fault: chaos deploy --version v2.2.0 }
        - { at: 1m, every: 3m, until: 30m, fault: chaos node restart --down 20s --nodes api-0 }
        - { at: 1m, for: 25m, fault: chaos node cordon --nodes web-0 }
        - { at: 2m, for: 2m, fault: chaos node crash --nodes web-0 }
      """;

  private static Set<String> fired(List<RuleGroup> rules, String timeline) {
    Scenario scenario = TestScenarios.read(CLUSTER + timeline);
    Set<String> fired = new TreeSet<>();
    ScrapedScenario.of(scenario, rules).monitoring().episodes().stream()
        .filter(
            each -> each.firedAtMillis().isPresent() && !CONTROL_PLANE.contains(each.alertName()))
        .forEach(each -> fired.add(each.alertName() + " " + subject(each.labels())));
    return fired;
  }

  private static String subject(Labels labels) {
    return Stream.of("pod", "node", "deployment", "statefulset")
        .filter(labels::has)
        .map(labels::get)
        .findFirst()
        .orElse("");
  }

  @Test
  void mixinAlertsNameTheFailedObjects() throws Exception {
    assertThat(fired(PublicRules.read(MIXIN), FAULTS))
        .containsExactlyInAnyOrder(
            "KubeContainerWaiting api-0",
            "KubeDeploymentReplicasMismatch api",
            "KubeDeploymentReplicasMismatch web",
            "KubeNodeNotReady web-0",
            "KubeNodePressure store-0",
            "KubeNodeReadinessFlapping web-1",
            "KubeNodeUnreachable web-0",
            "KubePodCrashLooping web-2",
            "KubePodNotReady api-0",
            "KubePodNotReady store-1",
            "KubePodNotReady store-2",
            "KubePodNotReady web-0",
            "KubeStatefulSetReplicasMismatch store",
            "KubeStatefulSetUpdateNotRolledOut store");
  }

  @Test
  void theMixinIsSilentDuringRoutineOperations() throws Exception {
    assertThat(fired(PublicRules.read(MIXIN), ROUTINE)).isEmpty();
  }

  @Test
  void anAlertOnATaintIsTestedAlthoughItsExceptionsNeverOccur() throws Exception {
    Scenario healthy = TestScenarios.read(CLUSTER.replace("65m", "1m") + "  []");
    List<RuleGroup> groups =
        RuleFile.read(
                "rules.yml",
                """
            groups:
            - name: nodes
              rules:
              - alert: Unreachable
                expr: kube_node_spec_taint{key=~".*unreachable"} unless on (node) kube_node_spec_taint{key="spot"}
            """,
                RuleFile.Dialect.DEFAULT)
            .groups();
    Monitoring monitoring = ScrapedScenario.of(healthy, groups).monitoring();

    assertThat(
            RunCoverage.of(monitoring, groups, healthy.duration().toNanos())
                .of(groups.get(0).rules().get(0))
                .isTestable())
        .isTrue();
  }

  /** The second group needs a simulated cluster. */
  @Test
  void eachOfOurAlertsFires() {
    assertThat(
            fired(RulePack.KUBERNETES.groups(), FAULTS).stream()
                .map(each -> each.split(" ", -1)[0])
                .distinct())
        .hasSameElementsAs(RulePack.alertNames(RulePack.KUBERNETES.groups().subList(0, 1)));
  }

  @Test
  void ourAlertsAreSilentDuringRoutineOperations() {
    assertThat(fired(RulePack.KUBERNETES.groups(), ROUTINE)).isEmpty();
  }
}
