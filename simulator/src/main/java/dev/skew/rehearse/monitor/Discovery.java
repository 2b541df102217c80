package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.ArrayList;
import java.util.List;

/**
 * Everything that a monitoring system can scrape in a cluster.
 *
 * @param onlookers maintain the state that some targets export, and must look before each scrape
 */
record Discovery(List<TelemetryTargets.Candidate> candidates, List<Onlooker> onlookers) {

  /** Uses the model and the monitoring profile of a scenario. */
  static Discovery of(Cluster cluster, Scenario scenario) {
    List<TelemetryTargets.Candidate> candidates =
        new ArrayList<>(TelemetryTargets.candidates(cluster, true, scenario.monitoring()));
    if (!scenario.model().hasKubeStateMetrics()) {
      return new Discovery(candidates, List.of());
    }

    KubernetesApi api = new KubernetesApi(cluster);
    candidates.addAll(TelemetryTargets.kubeStateMetrics(cluster, api, scenario.monitoring()));
    return new Discovery(candidates, List.of(api));
  }
}
