package dev.skew.rehearse.monitor;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.plugin.Plugin;
import java.util.List;

/** Provides the scrape job {@code node}, which runs on every machine. */
public interface MachineExporter extends Plugin {
  Exporter exporter(Cluster cluster, Cluster.Host host, MachineClock clock);

  /** The series that a node exports only after a failure, before target labels are added. */
  default List<Labels> failureSeries(Scenario scenario, String node) {
    return List.of();
  }
}
