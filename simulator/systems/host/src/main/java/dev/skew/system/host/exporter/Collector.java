package dev.skew.system.host.exporter;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.host.OperatingSystem;
import java.util.List;

/** A group of series that are computed together when a host is scraped. */
interface Collector {

  List<Metric> metrics();

  void collect(OperatingSystem host, MetricWriter page);
}
