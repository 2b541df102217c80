package dev.skew.rehearse.simulation;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import java.util.List;

/** Deploys a system in a run. */
public interface SystemFactory extends SystemSchema {

  /** Called once per run, before any machine or client exists. */
  Deployment deploy(Cluster cluster);

  /** Whether a run of the scenario has a deployment. */
  default boolean isDeployedIn(Scenario scenario) {
    return Placed.hasServers(name(), Names.of(scenario));
  }

  /** For an added system, what a node can export, so that rules can be checked without a run. */
  default List<Labels> exportedSeries() {
    return List.of();
  }

  /** The series that a node exports only after a failure, without target labels. */
  default List<Labels> failureSeries(Scenario scenario, String node) {
    return List.of();
  }

  default Footprint footprint() {
    return new Footprint() {};
  }
}
