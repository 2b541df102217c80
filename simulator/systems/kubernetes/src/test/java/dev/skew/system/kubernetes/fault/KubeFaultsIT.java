package dev.skew.system.kubernetes.fault;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Quota;
import dev.skew.system.kubernetes.api.Templated;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each fault is detected, ends with its repair or its duration, and respects other changes. */
class KubeFaultsIT {
  private static TimedCommand kube(int second, String command) {
    return at(second, "chaos kube " + command);
  }

  private static Container container(ApiObject<?> workload) {
    return ((Templated) workload).template().spec().containers().get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          deploy/api-gw --with wrong-image     | api-gw has a pod that is in ErrImagePull            | undo --object deploy/api-gw
          deploy/api-gw --with crashing-image  | api-gw has a pod that is in CrashLoopBackOff        | undo --object deploy/api-gw
          deploy/worker --with leaking-image   | runs the faulty image                               | undo --object deploy/worker
          deploy/api-gw --with missing-key     | is in CreateContainerConfigError                    | patch --object secret/api-gw --patch '{stringData: {api-token: x}}'
          deploy/api-gw --with readiness-probe | api-gw has a pod that fails a probe                 | undo --object deploy/api-gw
          deploy/api-gw --with liveness-probe  | api-gw has a pod that fails a probe                 | undo --object deploy/api-gw
          deploy/api-gw --with memory-limit    | has failed with OOMKilled                           | undo --object deploy/api-gw
          deploy/worker --with cpu-limit       | is throttled by its CPU limit                       | undo --object deploy/worker
          deploy/api-gw --with cpu-request     | api-gw has a pod that cannot be scheduled           | undo --object deploy/api-gw
          deploy/api-gw --with quota           | api-gw cannot create pods                           | delete --object quota/pod-limit
          sts/store --with quota               | store has 2 of 3 pods                               | delete --object quota/pod-limit
          deploy/svc-order --with wrong-selector | service/svc-order has no endpoints                | patch --object svc/svc-order --patch '{spec: {selector: {app: svc-order}}}'
          deploy/api-gw --with stale-secret    | holds a credential that is no longer valid          | restart --object deploy/api-gw
          cronjob/report --with memory-request | report has requests that fit on no node            | patch --object cj/report --type json --patch '[{op: remove, path: /spec/jobTemplate/spec/template/spec/containers/0/resources}]'
          cronjob/report --with suspension     | cronjob/report is suspended                         | patch --object cj/report --patch '{spec: {suspend: false}}'
          """)
  void aMistakeIsDetectedUntilItIsRepaired(String mistake, String problem, String repair) {
    WatchedCluster run =
        WatchedCluster.run(100, kube(2, "break --object " + mistake), kube(35, repair));

    assertThat(run.problems().subList(0, 35).stream().flatMap(List::stream))
        .anyMatch(each -> each.contains(problem));
    assertThat(run.problems().subList(25, 35)).noneMatch(List::isEmpty);
    assertThat(run.remaining()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STRAY_COPY")
  void aMistakeWithADurationRestoresTheManifests(Mistake mistake) {
    String workload =
        mistake.scope() == Mistake.Scope.CRON_JOBS
            ? "cronjob/report"
            : mistake == Mistake.STALE_SECRET ? "deploy/api-gw" : "sts/store";
    WatchedCluster run =
        WatchedCluster.run(
            100,
            kube(
                2,
                "break --object %s --with %s --duration 30s".formatted(workload, mistake.label())));

    assertThat(run.problems().subList(3, 32)).anyMatch(each -> !each.isEmpty());
    assertThat(run.remaining()).isEmpty();
    List<String> cause = List.of("metadata", "annotations", "kubernetes.io/change-cause");
    for (Manifest original : run.kubernetes().settings().objects()) {
      if (mistake != Mistake.QUOTA) { // its restart stays
        // The restored template is a new revision, which has a change cause of its own.
        assertThat(run.kubernetes().api().get(original.key()).manifest().with(cause, null))
            .isEqualTo(original.with(cause, null));
      }
    }
  }

  @Test
  void theAmountOfAQuotaIsThePodsOverIt() {
    TimedCommand quota = kube(2, "break --object deploy/worker --with quota --amount 3");

    assertThat(
            WatchedCluster.run(3, quota)
                .object("quota/pod-limit")
                .manifest()
                .get("spec", "hard", "pods"))
        .isEqualTo("6");
  }

  @Test
  void aStrayCopyUsesTheQuotaUntilItEnds() {
    TimedCommand copy =
        kube(2, "break --object deploy/worker --with stray-copy --amount 5 --duration 30s");

    assertThat(((Quota) WatchedCluster.run(20, copy).object("quota/pods")).used())
        .containsEntry("pods", 15L);
    assertThat(((Quota) WatchedCluster.run(60, copy).object("quota/pods")).used())
        .containsEntry("pods", 9L);
  }

  @Test
  void theEndOfAMistakeKeepsARepairAndOtherChanges() {
    String patch =
        "patch --object deploy/%s --patch '{spec: {template: {spec: {containers: [{name: %<s, resources: {limits: {memory: 1Gi}}}]}}}}'";
    WatchedCluster run =
        WatchedCluster.run(
            60,
            kube(1, "break --object deploy/api-gw --with memory-limit --duration 20s"),
            kube(1, "break --object deploy/worker --with wrong-image --duration 20s"),
            kube(10, patch.formatted("api-gw")),
            kube(10, patch.formatted("worker")));

    assertThat(container(run.object("deploy/api-gw")).limits().memoryBytes()).isEqualTo(1L << 30);
    assertThat(container(run.object("deploy/worker")).limits().memoryBytes()).isEqualTo(1L << 30);
    assertThat(container(run.object("deploy/worker")).tag()).isEqualTo("v2.1.0");
    assertThat(run.remaining()).isEmpty();
  }

  @Test
  void theOldValueOfASecretStaysInvalid() {
    WatchedCluster run =
        WatchedCluster.run(
            60,
            kube(1, "break --object deploy/api-gw --with stale-secret"),
            kube(5, "patch --object secret/api-gw --patch '{stringData: {token: example}}'"),
            kube(6, "scale --object deploy/api-gw --replicas 0"),
            kube(20, "scale --object deploy/api-gw --replicas 3"));

    assertThat(run.remaining())
        .contains("deployment/api-gw has a pod that holds a credential that is no longer valid");
  }

  @Test
  void aFalseRepairLeavesAProblem() {
    WatchedCluster run =
        WatchedCluster.run(
            40,
            kube(1, "break --object deploy/api-gw --with leaking-image"),
            kube(5, "undo --object deploy/api-gw"),
            kube(10, "undo --object deploy/api-gw"),
            kube(10, "scale --object deploy/worker --replicas 0"),
            kube(10, "delete --object cronjob/report"));

    assertThat(run.remaining())
        .containsExactly(
            "service/worker has no endpoints",
            "deployment/api-gw has a pod that runs the faulty image registry.example/api-gw:v2.1.0-hotfix1",
            "deployment/worker is scaled to zero",
            "cronjob/report does not exist");
  }

  @ParameterizedTest
  @CsvSource({"'', space", "--inodes, inodes"})
  void aFullVolumeStopsItsPodUntilItIsExpanded(String flag, String resource) {
    WatchedCluster run =
        WatchedCluster.run(
            90,
            kube(1, "fill --object sts/store --over 10s " + flag),
            kube(
                20,
                "patch --object pvc/data-store-0 --patch '{spec: {resources: {requests: {storage: 20Gi}}}}'"));

    assertThat(run.problems().get(19))
        .containsExactly(
            "statefulset/store has a pod that is in CrashLoopBackOff",
            "persistentvolumeclaim/data-store-0 has less than 10% of its " + resource + " free");
    assertThat(run.remaining()).isEmpty();
  }

  @Test
  void routineWorkIsNoProblemAndFailsNoRequest() {
    WatchedCluster run =
        WatchedCluster.run(
            150,
            kube(1, "restart --object deploy/api-gw"),
            kube(1, "restart --object sts/store"),
            kube(40, "scale --object deploy/api-gw --replicas 5"),
            kube(70, "drain --nodes kubernetes-0 --duration 60s"));

    assertThat(run.problems()).allMatch(List::isEmpty);
    assertThat(run.kubernetes().store().podsOn("kubernetes-0")).isEmpty();
    assertThat(((Node) run.object("node/kubernetes-0")).spec().isUnschedulable()).isFalse();
    assertThat(TestScenarios.measured(run.report(), "request-success")).isEqualTo(1);
  }

  @Test
  void aDrainRespectsABudgetAndEndsWithAnUncordon() {
    WatchedCluster run =
        WatchedCluster.run(
            60,
            kube(1, "patch --object pdb/api-gw --patch '{spec: {maxUnavailable: 0}}'"),
            kube(2, "drain --nodes kubernetes-0 --duration 20s"),
            kube(30, "drain --nodes kubernetes-0"),
            kube(40, "patch --object node/kubernetes-0 --patch '{spec: {unschedulable: null}}'"));

    assertThat(run.timeline()).anyMatch(each -> each.contains("before it could evict pod/api-gw-"));
    assertThat(run.problems().get(35)).containsExactly("kubernetes-0 is still cordoned");
    assertThat(run.remaining()).isEmpty();
  }

  @Test
  void aLostNodeIsToleratedOnceItsPodsRunElsewhere() {
    WatchedCluster run =
        WatchedCluster.run(
            450,
            at(1, "chaos node crash --nodes kubernetes-0"),
            kube(380, "delete --object node/kubernetes-0"));

    assertThat(run.problems().get(60)).contains("kubernetes-0 is not ready");
    assertThat(run.problems().get(379))
        .containsExactly("statefulset/store has a pod that is stuck on the lost node kubernetes-0");
    assertThat(run.problems().get(449)).isEmpty();
  }

  @Test
  void aMistakeWithoutAnEffectIsRefused() {
    WatchedCluster run =
        WatchedCluster.run(
            10,
            kube(1, "break --object deploy/worker --with memory-limit --amount 200Mi"),
            kube(2, "break --object deploy/api-gw --with cpu-request --amount 100m"),
            kube(3, "break --object sts/store --with wrong-image"),
            kube(4, "break --object sts/store --with crashing-image"),
            kube(5, "fill --object sts/store --to 10%"),
            kube(6, "break --object deploy/worker --with deletion"),
            kube(7, "break --object deploy/worker --with wrong-image"));

    assertThat(String.join("\n", run.timeline()))
        .contains(
            "--amount must be below 128Mi, the usage of deployment/worker",
            "--amount must be above 200m, the request of deployment/api-gw",
            "statefulset/store already has this mistake",
            "persistentvolumeclaim/data-store-0 is already 10% full",
            "deployments.apps \"worker\" not found");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          break --object deploy/workr --with quota                   | did you mean deployment/worker?
          break --object deploy/worker --namespace shop --with quota | unknown namespace "shop"
          break --object deploy/worker --with suspension             | expected a cronjob
          break --object deploy/worker --with deletion --amount 1    | deletion takes no --amount
          break --object deploy/worker --with cpu-limit --amount x   | must be a quantity
          break --object deploy/worker --with stale-secret           | takes no variable from a secret
          fill --object deploy/worker                                | has no pod with a persistent volume claim
          drain --nodes client-0                                     | applies only to nodes of role kubernetes
          """)
  void aScenarioIsValidated(String command, String error) {
    assertThat(
            TestScenarios.problems(
                WatchedCluster.scenario("1m", entry(1, "chaos kube " + command))))
        .singleElement()
        .asString()
        .contains(error);
  }

  @Test
  void aMistakeIsRefusedForAWorkloadThatItCannotReach() {
    WatchedCluster run =
        WatchedCluster.run(
            10,
            kube(1, "scale --object deploy/worker --replicas 0"),
            kube(1, "patch --object deploy/api-gw --patch '{spec: {paused: true}}'"),
            kube(1, "delete --object svc/svc-order"),
            kube(2, "break --object deploy/worker --with wrong-image"),
            kube(3, "break --object deploy/api-gw --with wrong-image"),
            kube(4, "break --object deploy/svc-order --with wrong-selector"),
            at(5, "chaos service configure --service api-gw --set workers=2 --canary 1"));

    assertThat(String.join("\n", run.timeline()))
        .contains(
            "deployment/worker runs no pods",
            "deployment/api-gw does not roll out changes",
            "no service selects the pods of deployment/svc-order",
            "api-gw runs as a workload, whose strategy decides");
  }

  @Test
  void anObjectIsNotRestoredIntoADeletedNamespace() {
    String scenario =
        """
        name: test
        duration: 10s
        topology: { nodes: [{ role: kubernetes }] }
        kubernetes: { namespace: shop, objects: [{ kind: Deployment, metadata: { name: web } }] }
        """;

    Report report =
        TestScenarios.simulate(
            scenario,
            kube(1, "break --object deploy/web --with deletion --duration 5s"),
            kube(2, "delete --object namespace/shop"));

    assertThat(TestScenarios.texts(report))
        .anyMatch(each -> each.contains("deployment/web cannot be restored"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          deploy/worker | {spec: {paused: true}} | deployment/worker is paused
          deploy/worker | {spec: {template: {spec: {volumes: [{name: v, configMap: {name: gone}}]}}}} | has a pod that cannot mount its volumes
          cj/report     | {spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: report, image: "report:v9"}]}}}}}} | has an image that does not exist
          cj/report     | {spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: report, resources: {limits: {memory: 8Mi}}}]}}}}}} | has a memory limit below what it needs
          cj/report     | {spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: report, envFrom: [{secretRef: {name: gone}}]}]}}}}}} | cannot start new pods
          node/kubernetes-0 | {spec: {taints: [{key: team, effect: NoSchedule}]}} | kubernetes-0 is still tainted
          """)
  void aChangeByHandThatLeavesAProblemIsNamed(String object, String patch, String problem) {
    WatchedCluster run =
        WatchedCluster.run(20, kube(1, "patch --object %s --patch '%s'".formatted(object, patch)));

    assertThat(run.remaining()).singleElement().asString().contains(problem);
  }
}
