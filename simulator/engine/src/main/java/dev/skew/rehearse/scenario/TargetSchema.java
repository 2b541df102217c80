package dev.skew.rehearse.scenario;

import dev.skew.world.plugin.Plugin;
import java.util.List;

/** A system whose scrape targets are not just one process on each of its nodes. */
public interface TargetSchema extends Plugin {
  /** The jobs that scrape each of its nodes, in place of the job that is named after its role. */
  List<ScrapeJob> jobs();

  /** Whether the nodes of a scenario run the program of one of its jobs. */
  default boolean isScraped(ScrapeJob job, Scenario scenario) {
    return true;
  }

  /**
   * The targets of one pod for each workload that runs a service. The pod is named {@code
   * WORKLOAD-0}.
   */
  default List<DiscoveredTarget> examplePods(Scenario scenario) {
    return List.of();
  }
}
