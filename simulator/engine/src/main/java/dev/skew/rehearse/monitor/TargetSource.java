package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.TargetSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A system that provides its own scrape targets, and can run the servers of others in pods. */
public interface TargetSource extends TargetSchema {
  /**
   * Called once for each monitoring system of a run, even if the system is not deployed.
   *
   * @param names has the version of each exporter
   */
  Targets targets(Cluster cluster, MetricSettings names);

  /**
   * What a target of a job can export, so that rules can be checked without a run. Empty for a job
   * of another system.
   *
   * @param version one of those of the job, if it has any
   */
  List<Labels> exampleSeries(ScrapeJob job, String version);

  /**
   * The targets in one run.
   *
   * @param guests gives the current ones, each as the same object for as long as it exists
   * @param onlookers maintain the state that the endpoints export, and must look before each scrape
   */
  record Targets(
      List<ScrapeEndpoint> endpoints, Supplier<List<Guest>> guests, List<Onlooker> onlookers) {
    public static final Targets NONE = of(List.of());

    /** Targets that exist for the whole run. */
    public static Targets of(List<ScrapeEndpoint> endpoints) {
      return new Targets(endpoints, List::of, List.of());
    }
  }

  /**
   * An instance of a service in a pod.
   *
   * @param host gives its server, while it has one
   * @param isEndpoint false while a pod has lost its Service
   */
  record Guest(
      Topology.Node machine,
      String service,
      DiscoveredTarget.Pod pod,
      Supplier<Optional<Cluster.Host>> host,
      BooleanSupplier isEndpoint) {}
}
