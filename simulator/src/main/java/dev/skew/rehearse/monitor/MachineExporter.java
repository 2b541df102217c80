package dev.skew.rehearse.monitor;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.plugin.Plugin;

/** Provides the scrape job {@code node}, which runs on every machine. */
public interface MachineExporter extends Plugin {
  Exporter exporter(Cluster cluster, Cluster.Host host, MachineClock clock);
}
