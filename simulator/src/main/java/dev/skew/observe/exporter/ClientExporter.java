package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.workload.ClientCounters;

/** A client process: its requests as it sees them itself, under OpenTelemetry's names. */
public final class ClientExporter implements Exporter {

  static final Metric DURATION =
      Metric.histogram(
          "http_client_request_duration_seconds",
          "Duration of client requests, until the response or the client timeout.");

  private final ClientCounters counters;
  private final Labels answered;
  private final Labels timedOut;
  private final Labels failed;

  /**
   * @param destination what the client asks, as {@code etcd} or the name of a service
   */
  public ClientExporter(ClientCounters counters, String destination) {
    this.counters = counters;
    this.answered = Labels.of("server_address", destination);
    this.timedOut = answered.with("error_type", "timeout");
    this.failed = answered.with("error_type", "_OTHER");
  }

  @Override
  public void collect(MetricSink sink) {
    Page page = new Page(sink);
    page.histogramIfAny(DURATION, answered, counters.served());
    page.histogramIfAny(DURATION, timedOut, counters.timedOut());
    page.histogramIfAny(DURATION, failed, counters.failed());
  }
}
