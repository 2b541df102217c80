package dev.skew.system.kubernetes.metrics;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Footprint;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;

/**
 * Predicts the objects and series of a cluster. Those of the services in its pods are their own.
 */
public final class ClusterFootprint implements Footprint {
  private static final int NODE_SERIES = 55;

  /** The series of one container, from kube-state-metrics and cAdvisor together. */
  private static final int CONTAINER_SERIES = 50;

  private static final int OBJECT_SERIES = 15;

  /** A pod with its worker, and its cached samples. */
  private static final long POD_BYTES = 12_000;

  @Override
  public double series(Scenario scenario, double servers) {
    return NODE_SERIES * servers
        + CONTAINER_SERIES * (double) containers(scenario)
        + OBJECT_SERIES * (double) settings(scenario).objects().size();
  }

  @Override
  public long fixedBytes(Scenario scenario) {
    return POD_BYTES * containers(scenario);
  }

  private static long containers(Scenario scenario) {
    return settings(scenario).containers().stream()
        .mapToLong(KubernetesSettings.Use::replicas)
        .sum();
  }

  private static KubernetesSettings settings(Scenario scenario) {
    return scenario.machinery().section(KubernetesSettings.class);
  }
}
