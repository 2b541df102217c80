package dev.skew.system.kubernetes.control;

import static dev.skew.system.kubernetes.control.TestCluster.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ReplicaSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentControllerTest {

  private final TestCluster cluster = new TestCluster();

  private Deployment running(String spec) {
    Deployment web = cluster.deployment("web", spec, "");
    cluster.settle();
    return web;
  }

  private static List<Integer> sizes(Deployment deployment) {
    return deployment.replicaSets().stream().map(ReplicaSet::replicas).toList();
  }

  @ParameterizedTest
  @CsvSource({"25%, 25%, 8, 5", "1, 0, 10, 1", "0, 1, 9, 1", "100%, 50%, 5, 10", "0, 1%, 9, 1"})
  void aStuckRolloutStopsAtItsSurgeAndItsUnavailability(
      String surge, String unavailable, int old, int updated) {
    Deployment web =
        running(
            "replicas: 10, strategy: { rollingUpdate: { maxSurge: %s, maxUnavailable: %s } }"
                .formatted(surge, unavailable));

    cluster.release(web, "bad");
    cluster.settle();

    assertThat(sizes(web)).containsExactly(old, updated);
    assertThat(web.is(Deployment.AVAILABLE)).isTrue();
  }

  @Test
  void recreateWaitsUntilTheOldPodsAreGone() {
    Deployment web = running("replicas: 2, strategy: { type: Recreate }");

    cluster.release(web, "v2");
    assertThat(sizes(web)).containsExactly(0);
    assertThat(web.is(Deployment.AVAILABLE)).isFalse();

    cluster.step();
    assertThat(sizes(web)).containsExactly(0, 2);
  }

  @Test
  void aReadyPodReplacesAnOldOneOnlyAfterMinReadySeconds() {
    Deployment web = running("minReadySeconds: 20");
    cluster.sleep(20);
    cluster.release(web, "v2");
    cluster.step();

    cluster.sleep(19);
    assertThat(sizes(web)).containsExactly(1, 1);
    cluster.sleep(1);
    assertThat(sizes(web)).containsExactly(0, 1);
  }

  @Test
  void theDeadlineCountsFromTheLastProgress() {
    Deployment web = running("replicas: 2, progressDeadlineSeconds: 60");
    cluster.release(web, "v2");
    cluster.sleep(50);
    cluster.step();

    cluster.sleep(60);
    assertThat(reason(web, Deployment.PROGRESSING)).isEqualTo("ReplicaSetUpdated");
    cluster.sleep(1);
    assertThat(reason(web, Deployment.PROGRESSING)).isEqualTo(Deployment.TIMED_OUT);
    cluster.settle();
    assertThat(reason(web, Deployment.PROGRESSING)).isEqualTo("NewReplicaSetAvailable");
  }

  @Test
  void theDeadlineDoesNotApplyToScalingAfterARollout() {
    Deployment web = running("progressDeadlineSeconds: 60");

    cluster.scale(web, 5);
    cluster.sleep(120);

    assertThat(web.is(Deployment.PROGRESSING)).isTrue();
    assertThat(web.is(Deployment.AVAILABLE)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"20, 15, 10", "6, 5, 3", "0, 0, 0"})
  void scalingDuringARolloutIsProportional(int replicas, int old, int updated) {
    Deployment web = running("replicas: 10");
    cluster.release(web, "bad");

    cluster.scale(web, replicas);

    assertThat(sizes(web)).containsExactly(old, updated);
  }

  @Test
  void aFurtherReleaseFirstRemovesPodsThatAreNotAvailable() {
    Deployment web = running("replicas: 4");
    cluster.release(web, "bad");

    cluster.release(web, "v3");

    assertThat(sizes(web)).containsExactly(3, 0, 2);
  }

  @Test
  void anEarlierTemplateReusesItsReplicaSetAsTheLatestRevision() {
    Deployment web = running("replicas: 2");
    cluster.release(web, "bad");

    cluster.release(web, "v1");

    assertThat(sizes(web)).containsExactly(2, 0);
    assertThat(web.replicaSets()).extracting(ReplicaSet::revision).containsExactly(3, 2);
  }

  @Test
  void aPausedDeploymentScalesButNeitherRollsOutNorTimesOut() {
    Deployment web = running("replicas: 2, progressDeadlineSeconds: 10");
    cluster.patch(web, "spec: { paused: true }");

    cluster.release(web, "v2");
    cluster.scale(web, 3);
    cluster.sleep(30);

    assertThat(sizes(web)).containsExactly(3);
    assertThat(reason(web, Deployment.PROGRESSING)).isEqualTo("DeploymentPaused");
  }

  @Test
  void onlyTheLatestRevisionsAreKept() {
    Deployment web = running("revisionHistoryLimit: 1");

    for (String tag : List.of("v2", "v3", "v4")) {
      cluster.release(web, tag);
      cluster.settle();
    }

    assertThat(web.replicaSets()).extracting(ReplicaSet::revision).containsExactly(3, 4);
  }

  @Test
  void aReplicaSetThatCannotBeCreatedIsReportedAndRetried() {
    Deployment api = cluster.deployment("api", "", "");
    cluster.settle();
    ApiObject<?> filler = api;
    while (cluster.store.size() < ApiServer.MAX_OBJECTS) {
      ObjectKey key = api.key().sibling(ObjectKind.SERVICE, "s" + cluster.store.size());
      filler = cluster.api.create(Manifest.of(key, Map.of(), Map.of(), Map.of()), null);
    }

    cluster.release(api, "v2");
    assertThat(TestCluster.reason(api, Deployment.PROGRESSING)).isEqualTo("ReplicaSetCreateError");

    cluster.delete(filler);
    assertThat(api.dependents(ReplicaSet.class)).hasSize(2);
  }
}
