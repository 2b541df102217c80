package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.TargetSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A system that provides its own scrape targets, and can run the servers of others in pods. */
public interface TargetSource extends TargetSchema {
  /** Called once for each monitoring system of a run, even if the system is not deployed. */
  Targets targets(Cluster cluster);

  /** What a target of a job can export, so that rules can be checked without a run. */
  List<Labels> exampleSeries(ScrapeJob job);

  /**
   * The targets in one run.
   *
   * @param guests gives the current ones, each as the same object for as long as it exists
   * @param onlookers maintain the state that the endpoints export, and must look before each scrape
   */
  record Targets(
      List<ScrapeEndpoint> endpoints, Supplier<List<Guest>> guests, List<Onlooker> onlookers) {
    public static final Targets NONE = new Targets(List.of(), List::of, List.of());
  }

  /**
   * An instance of a service in a pod.
   *
   * @param host gives its server, while it has one
   */
  record Guest(
      Topology.Node machine,
      String service,
      DiscoveredTarget.Pod pod,
      Supplier<Optional<Cluster.Host>> host) {}
}
