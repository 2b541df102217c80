package dev.skew.system.kubernetes.control;

import static dev.skew.system.kubernetes.control.TestCluster.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Deployment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscalerControllerTest {

  private static final String AT_ONCE =
      "behavior: { scaleDown: { stabilizationWindowSeconds: 0 } }";

  private final TestCluster cluster = new TestCluster();
  private final Deployment web =
      cluster.deployment("web", "replicas: 4", TestCluster.requesting("100m"));

  /** Aims at half of the requests of pods that have been ready for a while. */
  private ApiObject<?> autoscaler(String spec) {
    cluster.settle();
    cluster.sleep(15);
    return cluster.apply(
        """
        { kind: HorizontalPodAutoscaler, metadata: { name: web }, spec: {
          scaleTargetRef: { kind: Deployment, name: web }, maxReplicas: 10,
          metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }], %s } }
        """
            .formatted(spec));
  }

  /** Measures the oldest pods, and lets one period pass. */
  private void measure(int pods, long percent) {
    cluster.activePods().subList(0, pods).forEach(pod -> cluster.usage.put(pod, percent));
    cluster.sleep(15);
  }

  @ParameterizedTest
  @CsvSource({"55, 4", "56, 5", "45, 4", "25, 2", "0, 1", "100, 8"})
  void replicasFollowTheUtilizationOutsideTheTolerance(long percent, int replicas) {
    autoscaler(AT_ONCE);

    measure(4, percent);

    assertThat(web.replicas()).isEqualTo(replicas);
  }

  @Test
  void aStepAtMostDoublesTheReplicasUpToTheMaximum() {
    ApiObject<?> scaler = autoscaler("");

    measure(4, 500);
    assertThat(web.replicas()).isEqualTo(8);
    assertThat(reason(scaler, "ScalingLimited")).isEqualTo("ScaleUpLimit");

    measure(4, 500);
    assertThat(web.replicas()).isEqualTo(10);
    assertThat(reason(scaler, "ScalingLimited")).isEqualTo("TooManyReplicas");
  }

  @Test
  void scalingDownWaitsForFiveMinutes() {
    ApiObject<?> scaler = autoscaler("");
    measure(4, 25);

    cluster.sleep(285);
    assertThat(web.replicas()).isEqualTo(4);
    assertThat(reason(scaler, "AbleToScale")).isEqualTo("ScaleDownStabilized");
    cluster.sleep(15);
    assertThat(web.replicas()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"100, 4", "150, 6", "10, 4"})
  void podsWithoutAMeasurementDampenAChange(long percent, int replicas) {
    autoscaler(AT_ONCE);

    measure(2, percent);

    assertThat(web.replicas()).isEqualTo(replicas);
  }

  @Test
  void theUsageOfAStartingPodIsIgnored() {
    autoscaler("");
    measure(4, 50);
    cluster.scale(web, 5);
    cluster.sleep(5);
    cluster.step();

    cluster.usage.put(cluster.pods().get(4), 400L);
    cluster.sleep(10);

    assertThat(web.replicas()).isEqualTo(5);
  }

  @Test
  void withoutMeasurementsOnlyTheBoundsApply() {
    ApiObject<?> scaler = autoscaler("minReplicas: 6");

    cluster.sleep(30);

    assertThat(web.replicas()).isEqualTo(6);
    assertThat(reason(scaler, "ScalingActive")).isEqualTo("FailedGetResourceMetric");
  }

  @Test
  void aWorkloadWithoutReplicasIsLeftAlone() {
    ApiObject<?> scaler = autoscaler("");

    cluster.scale(web, 0);
    cluster.sleep(15);

    assertThat(web.replicas()).isZero();
    assertThat(reason(scaler, "ScalingActive")).isEqualTo("ScalingDisabled");
  }

  @Test
  void scalingUpWaitsForItsWindow() {
    ApiObject<?> scaler = autoscaler("behavior: { scaleUp: { stabilizationWindowSeconds: 60 } }");
    measure(4, 100);
    cluster.sleep(45);
    assertThat(web.replicas()).isEqualTo(4);
    assertThat(reason(scaler, "AbleToScale")).isEqualTo("ScaleUpStabilized");

    cluster.sleep(15);

    assertThat(web.replicas()).isEqualTo(8);
  }

  @Test
  void aMissingWorkloadIsReported() {
    ApiObject<?> scaler = autoscaler("");

    cluster.delete(web);
    cluster.sleep(15);

    assertThat(reason(scaler, "AbleToScale")).isEqualTo("FailedGetScale");
    assertThat(cluster.messages("FailedGetScale"))
        .containsExactly("deployments.apps \"web\" not found");
  }
}
