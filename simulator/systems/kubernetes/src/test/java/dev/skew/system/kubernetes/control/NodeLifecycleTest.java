package dev.skew.system.kubernetes.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.Taint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLifecycleTest {

  private static final Taint EVICTING = new Taint(Taint.UNREACHABLE, "", Taint.NO_EXECUTE);

  private static long evicting(TestCluster cluster) {
    return cluster.store.all(Node.class).stream()
        .filter(node -> node.taints().contains(EVICTING))
        .count();
  }

  /** A cluster with one running pod, on {@code node-0}. */
  private static TestCluster withPod(String podSpec) {
    TestCluster cluster = new TestCluster();
    cluster.deployment("web", "", podSpec);
    cluster.settle();
    return cluster;
  }

  @Test
  void aSilentNodeAndItsPodsAreNotReadyAfterTheGracePeriod() {
    TestCluster cluster = withPod("");
    Service service =
        (Service)
            cluster.apply(
                "{ kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80 }] } }");
    cluster.lose(0);

    cluster.sleep(54);
    assertThat(service.endpoints()).hasSize(1);
    cluster.sleep(1);
    assertThat(service.endpoints()).isEmpty();
    assertThat(cluster.node(0).is(Condition.READY)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "'', 300",
    "'tolerations: [{ operator: Exists, effect: NoExecute, tolerationSeconds: 20 }]', 20"
  })
  void aPodIsEvictedWhenItsTolerationEnds(String podSpec, int seconds) {
    TestCluster cluster = withPod(podSpec);
    Pod pod = cluster.pods().get(0);
    cluster.lose(0);

    cluster.sleep(55 + seconds - 1);
    assertThat(pod.isTerminating()).isFalse();
    cluster.sleep(1);
    assertThat(pod.isTerminating()).isTrue();
  }

  @Test
  void aTaintWithoutATolerationEvictsAtOnce() {
    TestCluster cluster = withPod("");

    cluster.patch(cluster.node(0), "spec: { taints: [{ key: broken, effect: NoExecute }] }");

    assertThat(cluster.activePods()).extracting(Pod::node).containsExactly("node-1");
  }

  @Test
  void aZoneStartsToEvictFromOneNodeEveryTenSeconds() {
    TestCluster cluster = new TestCluster();
    cluster.lose(0, 1);

    cluster.sleep(64);
    assertThat(evicting(cluster)).isEqualTo(1);
    cluster.sleep(1);
    assertThat(evicting(cluster)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"a a a, 0", "a a a a, 0", "a a a a a a, 3", "a a a b, 3"})
  void evictionStopsIfMostOfAZoneOrTheWholeClusterIsLost(String zones, int nodes) {
    TestCluster cluster = new TestCluster(zones.split(" "));

    cluster.lose(0, 1, 2);
    cluster.sleep(120);

    assertThat(evicting(cluster)).isEqualTo(nodes);
  }

  @Test
  void theLossOfTheLastNodeCancelsEvictions() {
    TestCluster cluster = withPod("");
    cluster.lose(0);
    cluster.sleep(60);

    cluster.lose(1, 2);
    cluster.sleep(400);

    assertThat(cluster.pods()).noneMatch(Pod::isTerminating);
  }

  @Test
  void theTaintOutOfServiceRemovesThePodsOfALostNode() {
    TestCluster cluster = withPod("");
    Pod pod = cluster.pods().get(0);
    cluster.lose(0);
    cluster.sleep(60);

    cluster.patch(
        cluster.node(0),
        "spec: { taints: [{ key: node.kubernetes.io/out-of-service, effect: NoExecute }] }");

    assertThat(pod.exists()).isFalse();
  }

  @Test
  void thePodsOfADeletedNodeAreRemovedAfterAQuarantine() {
    TestCluster cluster = withPod("");
    Pod pod = cluster.pods().get(0);

    cluster.delete(cluster.node(0));
    cluster.sleep(39);
    assertThat(pod.exists()).isTrue();
    cluster.sleep(1);
    assertThat(pod.exists()).isFalse();
  }
}
