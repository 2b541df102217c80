package dev.skew.system.kubernetes.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatefulSetControllerTest {

  private final TestCluster cluster = new TestCluster();

  private StatefulSet store(String spec) {
    return (StatefulSet) cluster.workload("StatefulSet", "db", "replicas: 3, " + spec, "");
  }

  private List<String> names() {
    return cluster.activePods().stream().map(Pod::name).sorted().toList();
  }

  private List<String> tags() {
    return cluster.store.all(Pod.class).stream()
        .map(pod -> pod.spec().containers().get(0).tag())
        .toList();
  }

  @Test
  void eachPodWaitsForTheOneBeforeIt() {
    store("");
    assertThat(names()).containsExactly("db-0");

    cluster.step();
    assertThat(names()).containsExactly("db-0", "db-1");
  }

  @Test
  void parallelPodsStartAndStopTogether() {
    StatefulSet db = store("podManagementPolicy: Parallel");
    assertThat(names()).hasSize(3);

    cluster.scale(db, 0);
    assertThat(names()).isEmpty();
  }

  @Test
  void scalingDownRemovesOnePodAtATimeAndKeepsItsClaim() {
    StatefulSet db =
        store(
            "volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 1Gi } } } }]");
    cluster.settle();

    cluster.scale(db, 1);
    assertThat(names()).containsExactly("db-0", "db-1");

    cluster.settle();
    assertThat(names()).containsExactly("db-0");
    assertThat(cluster.store.all(Claim.class)).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "type: RollingUpdate|v2 v2 v2",
        "rollingUpdate: { partition: 1 }|v1 v2 v2",
        "type: OnDelete|v1 v1 v1"
      })
  void theStrategySelectsThePodsToUpdate(String strategy, String tags) {
    StatefulSet db = store("updateStrategy: { " + strategy + " }");
    cluster.settle();

    cluster.release(db, "v2");
    cluster.settle();

    assertThat(tags()).containsExactly(tags.split(" "));
  }

  @Test
  void aPodBelowThePartitionReturnsWithTheOldTemplate() {
    StatefulSet db = store("updateStrategy: { rollingUpdate: { partition: 2 } }");
    cluster.settle();
    cluster.release(db, "v2");
    cluster.settle();

    cluster.delete(cluster.pods().get(0));
    cluster.settle();

    assertThat(tags()).containsExactly("v1", "v1", "v2");
  }

  @Test
  void aBrokenPodBlocksTheUndoUntilItIsDeleted() {
    StatefulSet db = store("");
    cluster.settle();
    cluster.release(db, "bad");
    cluster.settle();

    cluster.release(db, "v1");
    cluster.settle();
    assertThat(tags()).containsExactly("v1", "v1", "bad");

    cluster.delete(cluster.pods().get(2));
    cluster.settle();
    assertThat(db.status().ready()).isEqualTo(3);
  }
}
