package dev.skew.system.kubernetes.control;

import static dev.skew.system.kubernetes.control.TestCluster.requesting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchedulerTest {

  private static final String OF_WEB = "labelSelector: { matchLabels: { app: web } }";
  private static final String APART =
      "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: %s, "
          + OF_WEB
          + " }] } }";
  private static final String SPREAD =
      "topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: DoNotSchedule, topologyKey: %s, "
          + OF_WEB
          + " }]";

  private final TestCluster cluster = new TestCluster("a", "a", "b");

  private List<String> nodes() {
    return cluster.activePods().stream().map(Pod::node).sorted().toList();
  }

  private String failure() {
    List<Pod> pods = cluster.pods();
    return pods.get(pods.size() - 1).condition(Pod.SCHEDULED).orElseThrow().message();
  }

  @Test
  void replicasSpreadOverTheNodes() {
    cluster.deployment("web", "replicas: 3", "");

    assertThat(nodes()).containsExactly("node-0", "node-1", "node-2");
  }

  @Test
  void aPodPrefersTheNodeWithTheFewestRequests() {
    cluster.deployment("large", "replicas: 2", requesting("2"));

    Deployment web = cluster.deployment("web", "", "");

    assertThat(web.pods().get(0).node()).isEqualTo("node-2");
  }

  @Test
  void eachNodeReportsTheFirstFilterThatRejectsThePod() {
    cluster.patch(cluster.node(0), "spec: { unschedulable: true }");
    cluster.patch(cluster.node(1), "spec: { taints: [{ key: team, effect: NoSchedule }] }");

    cluster.deployment("web", "replicas: 2", requesting("3"));

    assertThat(failure())
        .startsWith(
            "0/3 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable.")
        .endsWith(
            "1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.");
  }

  @Test
  void preemptionIsNotHelpfulForAPodThatIsLargerThanANode() {
    cluster.deployment("web", "", requesting("5"));

    assertThat(failure()).contains("3 Insufficient cpu", "3 Preemption is not helpful");
  }

  @Test
  void aTerminatingPodHoldsItsRequestsUntilItIsGone() {
    cluster.deployment("web", "replicas: 3", requesting("3"));

    cluster.delete(cluster.pods().get(0));
    assertThat(nodes()).contains("");
    cluster.step();
    assertThat(nodes()).doesNotContain("");
  }

  @Test
  void aTolerationAdmitsAPodToATaintedNode() {
    cluster.patch(
        cluster.node(1), "spec: { taints: [{ key: team, value: a, effect: NoSchedule }] }");
    String selector = "nodeSelector: { kubernetes.io/hostname: node-1 }, ";

    cluster.deployment("own", "", selector + "tolerations: [{ key: team, value: a }]");
    cluster.deployment("other", "", selector + "tolerations: [{ key: team, value: b }]");

    assertThat(cluster.pods()).extracting(Pod::node).containsExactly("node-1", "");
  }

  @Test
  void antiAffinityAllowsOnePodInEachDomain() {
    cluster.deployment("web", "replicas: 3", APART.formatted(Node.ZONE));

    assertThat(nodes()).containsExactly("", "node-0", "node-2");
    assertThat(failure()).contains("3 node(s) didn't match pod anti-affinity rules");
  }

  @Test
  void theAntiAffinityOfARunningPodRepelsNewOnes() {
    cluster.deployment("loner", "replicas: 3", APART.formatted(Node.HOSTNAME));

    cluster.deployment("web", "", "");

    assertThat(failure()).contains("3 node(s) didn't satisfy existing pods anti-affinity rules");
  }

  @Test
  void aCordonedZoneStillCountsForTheSkew() {
    cluster.patch(cluster.node(2), "spec: { unschedulable: true }");

    cluster.deployment("web", "replicas: 2", SPREAD.formatted(Node.ZONE));

    assertThat(failure()).contains("2 node(s) didn't match pod topology spread constraints");
  }

  @Test
  void aPodWaitsForItsClaim() {
    cluster.deployment(
        "web", "", "volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]");
    assertThat(failure()).contains("persistentvolumeclaim \"data\" not found");

    cluster.apply(
        "{ kind: PersistentVolumeClaim, metadata: { name: data }, spec: { resources: { requests: { storage: 1Gi } } } }");
    assertThat(nodes()).containsExactly("node-0");
  }
}
