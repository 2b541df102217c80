package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.RoutineSource;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.fault.FaultScope;
import java.util.List;
import java.util.Optional;

/** The faults and routine operations with which {@code skew tune} exercises a system. */
public interface TuningSupport extends RoutineSource {

  /** The plans for rules that read the system's metrics, used if no scenario is given. */
  default List<PlannedSystem> plans() {
    return List.of();
  }

  /** The harmless conditions of its catalogs. */
  default List<CatalogEvent> routines() {
    return List.of();
  }

  @Override
  default List<String> routineNames() {
    return routines().stream().map(CatalogEvent::name).toList();
  }

  /** The usual corrections of rules on its metrics. */
  default List<Rewrite> rewrites() {
    return List.of();
  }

  /**
   * A regular expression for the metrics that grow with its request rate. Rules that read them are
   * not tested if it receives only a sample.
   */
  default String loadMetrics() {
    return name() + "_.*";
  }

  /**
   * A regular expression for the {@link #loadMetrics} that show only the sample even if the system
   * counts the weight of requests.
   */
  default String unweightedMetrics() {
    return loadMetrics();
  }

  /**
   * Gives the server in the topology of the built-in application a runtime. Empty unless this
   * system provides that application.
   *
   * @param rate its requests per second
   */
  default Optional<String> withRuntime(String topology, String runtime, int rate) {
    return Optional.empty();
  }

  /** The components of a scenario that the faults of its catalogs can hit. */
  default List<IncidentTarget> incidentTargets(FaultScope scope) {
    return List.of();
  }

  /** The scrape jobs of its exporters that are separate processes, and so can fail alone. */
  default List<String> exporterJobs() {
    return List.of();
  }

  /** The smallest group that stays available while one node restarts. */
  default int redundantSize() {
    return 2;
  }

  /** Adds one step of a rolling restart, and returns the second at which it ends. */
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    return script.restart(step.at(), step.down(), step.node(), !step.isGraceful());
  }

  default void routineDeploy(RoutineScript script, List<Topology.Node> group) {}

  /** Adds instances for a while, if the system can. */
  default void scaleUp(RoutineScript script, List<Topology.Node> group) {}

  default void transferLeader(RoutineScript script, List<Topology.Node> group) {}

  /** The node selector of a short pause. */
  default String pauseTarget(RoutineScript script, List<Topology.Node> group) {
    return script.anyOf(group);
  }
}
