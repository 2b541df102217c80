package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.workload.ClientCounters;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The names that runbooks query and no real exporter has: what a company would have to export
 * itself, or record by rule. Without it the alerts that are written on them never fire, which is
 * how such alerts are found out in life.
 */
public final class InHouseExporter implements Exporter {

  public static final Metric REQUESTS =
      Metric.counter(
          "requests_total",
          "Total number of requests per layer, split into first attempts and retries.");
  public static final Metric DURATION =
      Metric.histogram(
          "http_request_duration_seconds", "Request latency as measured by the caller.");
  public static final Metric TIMEOUT =
      Metric.gauge("request_timeout_seconds", "Configured timeout per attempt.");
  public static final Metric TIMEOUTS =
      Metric.counter("request_timeouts_total", "Total number of attempts that timed out.");
  public static final Metric SENT =
      Metric.counter("messages_sent_total", "Total number of requests sent.");
  public static final Metric RECEIVED =
      Metric.counter(
          "messages_received_total", "Total number of responses received, including late ones.");

  private static final double NANOS = 1e9;

  private final Consumer<Page> content;

  private InHouseExporter(Consumer<Page> content) {
    this.content = content;
  }

  /** Collects from a machine's process while it runs. */
  public static <P extends NodeProcess> Exporter of(
      NodeHandle handle, Class<P> type, BiConsumer<Page, P> collect) {
    return new InHouseExporter(
        page -> {
          if (type.isInstance(handle.process())) {
            collect.accept(page, type.cast(handle.process()));
          }
        });
  }

  /**
   * What a client process adds to its exporter's page.
   *
   * @param service the client's name
   * @param destination what it asks, as {@code etcd} or the name of a service
   */
  public static InHouseExporter ofClient(
      ClientCounters counters, String service, String destination) {
    Labels path = Labels.of("service", service, "destination", destination);
    Labels first = Labels.of("layer", "client", "retry", "false");
    Labels again = first.with("retry", "true");
    return new InHouseExporter(
        page -> {
          page.count(REQUESTS, first, counters.firstAttempts());
          page.count(REQUESTS, again, counters.retries());
          page.histogram(DURATION, path, counters.answered());
          if (counters.timeoutNanos() > 0) {
            page.value(TIMEOUT, path, counters.timeoutNanos() / NANOS);
          }
          page.count(SENT, path, counters.firstAttempts() + counters.retries());
          page.count(RECEIVED, path, counters.replies());
          page.count(TIMEOUTS, path, Arrays.stream(counters.timedOut().counts()).sum());
        });
  }

  @Override
  public void collect(MetricSink sink) {
    content.accept(new Page(sink));
  }
}
