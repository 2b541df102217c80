package dev.skew.system.store;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.exporter.ProcessMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;

/**
 * Exports Cassandra's beans as the JMX exporter does with the rules of the Cassandra mixin. The
 * counters declared here keep the names of an older configuration, without a suffix.
 */
final class StoreExporter implements Exporter {

  static final Metric REQUESTS =
      Metric.untyped(
          "cassandra_clientrequest_latency",
          "Total number of client requests coordinated by the node.");
  static final Metric TIMEOUTS =
      Metric.untyped(
          "cassandra_clientrequest_timeouts",
          "Total number of requests that timed out waiting for replicas.");
  static final Metric UNAVAILABLES =
      Metric.untyped(
          "cassandra_clientrequest_unavailables",
          "Total number of requests rejected because too few replicas were marked up.");
  static final Metric REPAIRED_BLOCKING =
      Metric.untyped(
          "cassandra_readrepair_repairedblocking", "Total number of blocking read repairs.");
  static final Metric REPAIRED_BACKGROUND =
      Metric.untyped(
          "cassandra_readrepair_repairedbackground", "Total number of background read repairs.");
  static final Metric HINTS_SUCCEEDED =
      Metric.untyped("cassandra_hintsservice_hintssucceeded", "Total number of hints delivered.");
  static final Metric HINTS =
      Metric.untyped("cassandra_storage_totalhints", "Total number of hints stored.");

  private static final Labels WRITE = Labels.of("clientrequest", "Write");
  private static final Labels READ = Labels.of("clientrequest", "Read");

  private static final Metric CPU_LOAD =
      Metric.gauge(
          "jvm_process_cpu_load",
          "Share of all CPUs of the host that the process used in the last second.");
  private static final Metric MEMORY_USED =
      Metric.gauge("jvm_memory_usage_used_bytes", "Memory in use, inside and outside the heap.");
  private static final Metric PHYSICAL_MEMORY =
      Metric.gauge("jvm_physical_memory_size", "Memory of the host in bytes.");
  private static final Labels HEAP = Labels.of("area", "Heap");
  private static final Labels NON_HEAP = Labels.of("area", "NonHeap");

  private final Cluster.Host host;
  private final OperatingSystem system;
  private final MachineClock clock;
  private final CoordinatorBeans coordinator;
  private final TableBeans tables;
  private final ProcessMetrics process;

  StoreExporter(Cluster.Host host, OperatingSystem system, StorePlan plan, MachineClock clock) {
    this.host = host;
    this.system = system;
    this.clock = clock;
    this.coordinator = new CoordinatorBeans(host.id(), plan.ring().members());
    this.tables = new TableBeans(plan.settings().keyspaces());
    this.process = new ProcessMetrics(host.handle(), clock);
  }

  @Override
  public void collect(MetricSink sink) {
    if (host.handle().process() instanceof StoreServer server) {
      MetricWriter page = new MetricWriter(sink);
      StoreCounters counters = server.node().counters();
      process.collect(page);
      collectRequests(page, counters);
      page.count(REPAIRED_BLOCKING, counters.get(Counter.READ_REPAIRS_BLOCKING));
      page.count(REPAIRED_BACKGROUND, counters.get(Counter.READ_REPAIRS_BACKGROUND));
      page.count(HINTS_SUCCEEDED, counters.get(Counter.HINTS_REPLAYED));
      page.count(HINTS, counters.get(Counter.HINTS_STORED));
      coordinator.collect(page, server, clock.virtualNanos());
      StorageStatus status = server.node().storage();
      if (!status.tables().isEmpty()) {
        StorageBeans.collect(page, status, counters, host.software().disk().usedBytes());
        tables.collect(page, status.tables(), server.node().activity(), clock.virtualNanos());
      }
      collectJvm(page);
    }
  }

  /** A leak in the server process is on the heap. */
  private void collectJvm(MetricWriter page) {
    page.value(CPU_LOAD, system.activity().serverCpu() / system.spec().cores());
    page.count(
        MEMORY_USED, HEAP, host.handle().usage().residentBytes() - StoreServer.NON_HEAP_BYTES);
    page.count(MEMORY_USED, NON_HEAP, StoreServer.NON_HEAP_BYTES);
    page.count(PHYSICAL_MEMORY, system.spec().memoryBytes());
  }

  private static void collectRequests(MetricWriter page, StoreCounters counters) {
    long writesRefused = counters.get(Counter.WRITES_FAILED);
    long writesTimedOut = counters.get(Counter.WRITES_TIMED_OUT);
    long readsRefused = counters.get(Counter.READS_FAILED);
    long readsTimedOut = counters.get(Counter.READS_TIMED_OUT);
    page.count(REQUESTS, WRITE, counters.get(Counter.WRITES_OK) + writesRefused + writesTimedOut);
    page.count(REQUESTS, READ, counters.get(Counter.READS_OK) + readsRefused + readsTimedOut);
    page.count(TIMEOUTS, WRITE, writesTimedOut);
    page.count(TIMEOUTS, READ, readsTimedOut);
    page.count(UNAVAILABLES, WRITE, writesRefused);
    page.count(UNAVAILABLES, READ, readsRefused);
  }
}
