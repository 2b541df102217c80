package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.workload.ClientCounters;

/** Exports a client's view of its requests, under OpenTelemetry's metric names. */
public final class ClientExporter implements Exporter {

  static final Metric DURATION =
      Metric.histogram(
          "http_client_request_duration_seconds",
          "Duration of client requests, until the response or the client timeout.");

  private final ClientCounters counters;
  private final Labels succeeded;
  private final Labels timedOut;
  private final Labels failed;

  /**
   * @param destination the client's target, such as {@code etcd} or a service name
   */
  public ClientExporter(ClientCounters counters, String destination) {
    this.counters = counters;
    this.succeeded = Labels.of("server_address", destination);
    this.timedOut = succeeded.with("error_type", "timeout");
    this.failed = succeeded.with("error_type", "_OTHER");
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter writer = new MetricWriter(sink);
    writer.histogramIfAny(DURATION, succeeded, counters.served());
    writer.histogramIfAny(DURATION, timedOut, counters.timedOut());
    writer.histogramIfAny(DURATION, failed, counters.failed());
  }
}
