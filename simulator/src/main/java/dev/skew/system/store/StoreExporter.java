package dev.skew.system.store;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.Page;
import dev.skew.observe.exporter.ProcessMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;

/**
 * The quorum store as Cassandra's beans show it through jmx_exporter with the configuration that
 * comes with that ({@code example_configs/cassandra.yml}): lower case, no units, untyped.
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

  private final NodeHandle handle;
  private final ProcessMetrics process;

  public StoreExporter(NodeHandle handle, MachineClock clock) {
    this.handle = handle;
    this.process = new ProcessMetrics(handle, clock);
  }

  @Override
  public void collect(MetricSink sink) {
    if (handle.process() instanceof StoreServer server) {
      Page page = new Page(sink);
      StoreCounters counters = server.node().counters();
      process.collect(page);
      collectRequests(page, counters);
      page.count(REPAIRED_BLOCKING, counters.get(Counter.READ_REPAIRS_BLOCKING));
      page.count(REPAIRED_BACKGROUND, counters.get(Counter.READ_REPAIRS_BACKGROUND));
      page.count(HINTS_SUCCEEDED, counters.get(Counter.HINTS_REPLAYED));
      page.count(HINTS, counters.get(Counter.HINTS_STORED));
    }
  }

  private static void collectRequests(Page page, StoreCounters counters) {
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
