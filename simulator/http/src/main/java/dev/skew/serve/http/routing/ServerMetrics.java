package dev.skew.serve.http.routing;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.meter.Histogram;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/** Exports the server's own request, stream and JVM metrics. Thread-safe. */
public final class ServerMetrics implements Exporter {

  private static final Metric REQUESTS =
      Metric.histogram(
          "skew_http_request_duration_seconds",
          "Duration of HTTP requests in seconds, by route and status.");
  private static final Metric STREAMS =
      Metric.gauge("skew_http_event_streams", "Number of open event streams.");
  private static final Metric HEAP =
      Metric.gauge("jvm_memory_heap_used_bytes", "Used JVM heap in bytes.");
  private static final Metric HEAP_MAX =
      Metric.gauge("jvm_memory_heap_max_bytes", "Maximum JVM heap in bytes.");
  private static final Metric THREADS = Metric.gauge("jvm_threads_current", "Threads.");
  private static final Metric UPTIME =
      Metric.gauge("process_uptime_seconds", "Time since the server started, in seconds.");

  private final IntSupplier streams;
  private final Map<String, Histogram> requests = new TreeMap<>();

  public ServerMetrics(IntSupplier streams) {
    this.streams = streams;
  }

  synchronized void recordRequest(String method, String route, int status, long nanos) {
    requests
        .computeIfAbsent(method + ' ' + route + ' ' + status, key -> Histogram.ofRequests())
        .observeNanos(nanos);
  }

  @Override
  public synchronized void collect(MetricSink sink) {
    requests.forEach(
        (key, histogram) -> {
          String[] parts = key.split(" ", -1);
          sink.histogram(
              REQUESTS,
              Labels.of("method", parts[0], "route", parts[1], "status", parts[2]),
              histogram.upperBounds(),
              histogram.counts(),
              histogram.sum());
        });
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    sink.sample(STREAMS, Labels.EMPTY, streams.getAsInt());
    sink.sample(HEAP, Labels.EMPTY, (double) heap.getUsed());
    sink.sample(HEAP_MAX, Labels.EMPTY, (double) heap.getMax());
    sink.sample(THREADS, Labels.EMPTY, ManagementFactory.getThreadMXBean().getThreadCount());
    sink.sample(UPTIME, Labels.EMPTY, ManagementFactory.getRuntimeMXBean().getUptime() / 1e3);
  }
}
