package dev.skew.system.kubernetes.control;

import static dev.skew.system.kubernetes.control.TestCluster.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.ReplicaSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaSetControllerTest {

  private final TestCluster cluster = new TestCluster();

  private ApiObject<?> quota(String hard) {
    return cluster.apply(
        "{ kind: ResourceQuota, metadata: { name: team }, spec: { hard: { %s } } }"
            .formatted(hard));
  }

  @Test
  void aPodThatIsTerminatingOrHasFailedIsReplacedAtOnce() {
    cluster.deployment("web", "replicas: 2", "");
    List<Pod> first = cluster.pods();

    cluster.delete(first.get(0));
    cluster.set(first.get(1), Pod.Phase.FAILED, 0);

    assertThat(cluster.activePods()).hasSize(2).doesNotContainAnyElementsOf(first);
  }

  @Test
  void aPodWhoseLabelsNoLongerMatchIsReplacedButKept() {
    Deployment web = cluster.deployment("web", "", "");
    Pod pod = cluster.pods().get(0);

    cluster.patch(pod, "metadata: { labels: { app: debugging } }");
    assertThat(web.pods()).hasSize(1).doesNotContain(pod);

    cluster.delete(web);
    assertThat(cluster.activePods()).containsExactly(pod);
  }

  @Test
  void scalingDownRemovesPodsThatAreNotReadyAndThenTheMostRecentlyReady() {
    Deployment web = cluster.deployment("web", "replicas: 3", "");
    List<Pod> pods = cluster.pods();
    cluster.set(pods.get(2), Pod.Phase.RUNNING, 0);
    cluster.sleep(60);
    cluster.set(pods.get(1), Pod.Phase.RUNNING, 0);

    cluster.scale(web, 2);
    assertThat(cluster.activePods()).containsExactly(pods.get(1), pods.get(2));
    cluster.scale(web, 1);
    assertThat(cluster.activePods()).containsExactly(pods.get(2));
  }

  @Test
  void scalingDownPrefersACrowdedNode() {
    Deployment web = cluster.deployment("web", "replicas: 4", "");
    cluster.settle();

    cluster.scale(web, 3);

    assertThat(cluster.activePods()).extracting(Pod::node).doesNotHaveDuplicates();
  }

  @Test
  void aRefusalIsAConditionOfTheDeploymentUntilAllPodsExist() {
    quota("pods: 2");
    Deployment web = cluster.deployment("web", "replicas: 3", "");
    assertThat(reason(web, ReplicaSet.FAILURE)).isEqualTo("FailedCreate");

    cluster.scale(web, 2);
    assertThat(web.condition(ReplicaSet.FAILURE)).isEmpty();
  }

  @Test
  void aQuotaOnRequestsRefusesPodsWithoutThem() {
    quota("requests.cpu: 2");

    cluster.deployment("web", "", "");

    assertThat(cluster.messages("FailedCreate"))
        .singleElement()
        .asString()
        .endsWith("failed quota: team: must specify requests.cpu for: main");
  }

  @Test
  void aRaisedQuotaTakesEffectOnlyAtTheNextRetry() {
    ApiObject<?> quota = quota("pods: 0");
    cluster.deployment("web", "", "");
    cluster.sleep(70);

    cluster.patch(quota, "spec: { hard: { pods: 1 } }");
    cluster.sleep(56);
    assertThat(cluster.pods()).isEmpty();
    cluster.sleep(1);
    assertThat(cluster.pods()).hasSize(1);
  }

  @Test
  void aChangeOfAPodCausesARetry() {
    ApiObject<?> quota = quota("pods: 1");
    cluster.deployment("web", "replicas: 2", "");
    cluster.sleep(70);
    cluster.patch(quota, "spec: { hard: { pods: 2 } }");

    cluster.step();

    assertThat(cluster.pods()).hasSize(2);
  }
}
