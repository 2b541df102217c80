package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.workload.ClientCounters;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Exports metrics that runbooks query but no real exporter provides, which a company would have to
 * export or record itself. Without it, alerts on these metrics never fire.
 */
public final class InHouseExporter {

  public static final Metric REQUESTS =
      Metric.counter(
          "requests_total",
          "Total number of requests per layer, split into first attempts and retries.");
  public static final Metric USER_REQUESTS =
      Metric.counter(
          "user_requests_total",
          "Total number of first attempts that an entry service received from users.");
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
  public static final Metric OUTCOMES =
      Metric.counter(
          "request_outcomes_total",
          "Total number of attempts that ended, by outcome: success, timeout or failure.");

  public static final List<Metric> METRICS =
      List.of(REQUESTS, DURATION, TIMEOUT, TIMEOUTS, SENT, RECEIVED, OUTCOMES);

  private static final double NANOS_PER_SECOND = 1e9;

  private InHouseExporter() {}

  /** Collects from a machine's process while it runs. */
  public static <P extends NodeProcess> Exporter of(
      NodeHandle handle, Class<P> type, BiConsumer<MetricWriter, P> collect) {
    return sink -> {
      if (type.isInstance(handle.process())) {
        collect.accept(new MetricWriter(sink), type.cast(handle.process()));
      }
    };
  }

  /**
   * Creates the exporter of a client process.
   *
   * @param service the client's name
   * @param destination its target, such as {@code etcd} or a service name
   */
  public static Exporter ofClient(ClientCounters counters, String service, String destination) {
    Labels path = Labels.of("service", service, "destination", destination);
    Labels first = Labels.of("layer", "client", "retry", "false");
    Labels retry = first.with("retry", "true");
    Outcomes outcomes = new Outcomes(path);
    return sink -> {
      if (!sink.needsAny(METRICS)) {
        return;
      }
      MetricWriter writer = new MetricWriter(sink);
      writer.count(REQUESTS, first, counters.firstAttempts());
      writer.count(REQUESTS, retry, counters.retries());
      writer.histogram(DURATION, path, counters.answered());
      if (counters.timeoutNanos() > 0) {
        writer.value(TIMEOUT, path, counters.timeoutNanos() / NANOS_PER_SECOND);
      }
      writer.count(SENT, path, counters.firstAttempts() + counters.retries());
      writer.count(RECEIVED, path, counters.replies());
      writer.count(TIMEOUTS, path, counters.timedOut().count());
      outcomes.write(
          writer,
          counters.answered().count() - counters.errors(),
          counters.timedOut().count(),
          counters.errors());
    };
  }

  /** An exporter without {@link #OUTCOMES} and {@link #USER_REQUESTS}, which frozen models lack. */
  public static Exporter withoutOutcomes(Exporter exporter) {
    Predicate<Metric> isKept = metric -> !metric.equals(OUTCOMES) && !metric.equals(USER_REQUESTS);
    return sink -> exporter.collect(new FilteredSink(sink, isKept));
  }

  /** The series of {@link #OUTCOMES} for one caller and destination. */
  public static final class Outcomes {
    private final Labels success;
    private final Labels timeout;
    private final Labels failure;

    public Outcomes(Labels path) {
      success = path.with("outcome", "success");
      timeout = path.with("outcome", "timeout");
      failure = path.with("outcome", "failure");
    }

    public void write(MetricWriter writer, long successes, long timeouts, long failures) {
      writer.count(OUTCOMES, success, successes);
      writer.count(OUTCOMES, timeout, timeouts);
      writer.count(OUTCOMES, failure, failures);
    }
  }
}
