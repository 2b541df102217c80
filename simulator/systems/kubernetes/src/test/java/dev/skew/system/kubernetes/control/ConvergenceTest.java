package dev.skew.system.kubernetes.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random changes, after which the controllers must reach what the manifests ask for. */
class ConvergenceTest {

  private static final List<String> STRATEGIES =
      List.of(
          "{ type: Recreate, rollingUpdate: null }",
          "{ type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }",
          "{ type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }",
          "{ type: RollingUpdate, rollingUpdate: { maxSurge: 50%, maxUnavailable: 50% } }");

  static IntStream seeds() {
    return IntStream.range(0, 25);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void workloadsRecoverFromAnySequenceOfChanges(int seed) {
    RandomSource random = new Seed(seed).random();
    TestCluster cluster = new TestCluster();
    Deployment web = cluster.deployment("web", "replicas: 4, revisionHistoryLimit: 1", "");
    StatefulSet db =
        (StatefulSet) cluster.workload("StatefulSet", "db", "podManagementPolicy: Parallel", "");

    for (int i = 0; i < 40; i++) {
      change(cluster, random.nextInt(3) == 0 ? db : web, random);
    }
    cluster.patch(web, "spec: { paused: false }");
    cluster.release(web, "last");
    cluster.release(db, "last");
    cluster.settle();

    assertThat(web.isComplete()).isTrue();
    assertThat(List.of(db.status().updated(), db.status().ready())).containsOnly(db.replicas());
    assertThat(cluster.pods()).hasSize(web.replicas() + db.replicas());
  }

  private static void change(TestCluster cluster, ApiObject<?> workload, RandomSource random) {
    ApiObject<?> web = cluster.store.all(Deployment.class).get(0);
    List<Pod> pods = cluster.activePods();
    switch (random.nextInt(7)) {
      case 0 -> cluster.scale(workload, random.nextInt(12));
      case 1 -> cluster.release(workload, List.of("v1", "v2", "v3", "bad").get(random.nextInt(4)));
      case 2 -> cluster.patch(web, "spec: { paused: %s }".formatted(random.nextInt(3) == 0));
      case 3 ->
          cluster.patch(
              web,
              "spec: { strategy: %s }"
                  .formatted(STRATEGIES.get(random.nextInt(STRATEGIES.size()))));
      case 4 -> pods.stream().skip(random.nextInt(8)).limit(1).forEach(cluster::delete);
      case 5 ->
          pods.stream()
              .skip(random.nextInt(8))
              .limit(1)
              .forEach(pod -> cluster.set(pod, Pod.Phase.RUNNING, 0));
      default -> cluster.step();
    }
  }
}
