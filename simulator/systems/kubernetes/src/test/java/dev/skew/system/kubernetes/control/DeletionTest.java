package dev.skew.system.kubernetes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.skew.kernel.text.YamlData;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.DisruptionBudget;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletionTest {

  private final TestCluster cluster = new TestCluster();

  private DisruptionBudget budget(String spec) {
    return (DisruptionBudget)
        cluster.apply(
            "{ kind: PodDisruptionBudget, metadata: { name: web }, spec: { selector: { matchLabels: { app: web } }, %s } }"
                .formatted(spec));
  }

  @ParameterizedTest
  @CsvSource({
    "minAvailable: 5, 0",
    "minAvailable: 50%, 2",
    "maxUnavailable: 1, 1",
    "maxUnavailable: 50%, 3"
  })
  void aBudgetAllowsEvictionsUntilItIsUsedUp(String spec, int allowed) {
    cluster.deployment("web", "replicas: 5", "");
    cluster.settle();
    List<Pod> pods = cluster.pods();
    assertThat(budget(spec).status().disruptionsAllowed()).isEqualTo(allowed);

    pods.subList(0, allowed).forEach(cluster.api::evict);

    assertThatThrownBy(() -> cluster.api.evict(pods.get(allowed)))
        .hasMessageContaining("disruption budget");
  }

  @ParameterizedTest
  @CsvSource({"1, IfHealthyBudget, true", "2, IfHealthyBudget, false", "2, AlwaysAllow, true"})
  void aPodThatIsNotReadyNeedsABudgetThatIsMet(int minimum, String policy, boolean isEvicted) {
    cluster.deployment("web", "replicas: 2", "");
    cluster.settle();
    budget("minAvailable: %d, unhealthyPodEvictionPolicy: %s".formatted(minimum, policy));
    Pod pod = cluster.pods().get(0);
    pod.setCondition(Condition.READY, false, "", "");

    Throwable refusal = catchThrowable(() -> cluster.api.evict(pod));

    assertThat(List.of(pod.isTerminating(), refusal == null)).containsOnly(isEvicted);
  }

  @Test
  void aDeletedClaimStaysWhileAPodUsesIt() {
    ApiObject<?> claim =
        cluster.apply(
            "{ kind: PersistentVolumeClaim, metadata: { name: data }, spec: { resources: { requests: { storage: 1Gi } } } }");
    Deployment web =
        cluster.deployment(
            "web", "", "volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]");

    cluster.delete(claim);
    cluster.delete(web);
    assertThat(claim.exists()).isTrue();
    cluster.step();
    assertThat(claim.exists()).isFalse();
  }

  @Test
  void aDeletedNamespaceStaysUntilItsPodsAreGone() {
    ApiObject<?> namespace = cluster.apply("{ kind: Namespace, metadata: { name: other } }");
    cluster.apply(
        "{ kind: Pod, metadata: { name: bare, namespace: other }, spec: { containers: [%s] } }"
            .formatted(TestCluster.CONTAINER));

    cluster.delete(namespace);
    assertThat(namespace.exists()).isTrue();
    cluster.step();
    assertThat(namespace.exists()).isFalse();
  }

  @Test
  void onlyTheNewestThousandEndedPodsAreKept() {
    Pod.Status failed = new Pod.Status(Pod.Phase.FAILED, "", "", Optional.empty(), List.of());
    Object spec = YamlData.parse("containers: [" + TestCluster.CONTAINER + "]");
    for (int i = 0; i <= 1_000; i++) {
      Object data = Map.of("kind", "Pod", "metadata", Map.of("name", "p" + i), "spec", spec);
      ((Pod) cluster.api.put(Manifest.read(data, Namespace.DEFAULT))).setStatus(failed);
    }

    cluster.sleep(1);

    assertThat(cluster.pods()).extracting(Pod::name).hasSize(1_000).doesNotContain("p0");
  }
}
