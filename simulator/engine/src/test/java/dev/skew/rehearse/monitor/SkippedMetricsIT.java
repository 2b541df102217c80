package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Exporters skip only what nothing reads: each declares all the metrics that it leaves out. */
class SkippedMetricsIT {

  /** Errors add the series of retries, status codes and ejections. */
  private static final Scenario FAILING =
      TestScenarios.read(
          BundledText.read(ReferenceSeries.class, "reference-cluster.yaml")
              + "timeline: [{ at: 20s, fault: chaos service fail --service database }]\n");

  /** A page for a reader of some metrics. */
  private static final class Page implements MetricSink {
    private final Predicate<String> isRead;
    private final Map<String, List<Labels>> seriesByMetric = new TreeMap<>();

    Page(ScrapeTarget target, Predicate<String> isRead) {
      this.isRead = isRead;
      target.exporter().collect(this);
    }

    @Override
    public boolean needsAny(List<Metric> metrics) {
      return metrics.stream().map(Metric::name).anyMatch(isRead);
    }

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      seriesByMetric.computeIfAbsent(metric.name(), name -> new ArrayList<>()).add(labels);
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] bounds, long[] counts, double sum) {
      sample(metric, labels, sum);
    }
  }

  @Test
  void aReaderOfAnyOneMetricGetsAllItsSeries() {
    AtomicReference<Cluster> cluster = new AtomicReference<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster built) {
            cluster.set(built);
            return List.of();
          }
        };
    Set<String> skipped = new TreeSet<>();

    try (Run run = Run.begin(RunRequest.of(FAILING, 1), listener)) {
      run.advanceTo(run.endNanos());
      for (ScrapeTarget target : TelemetryTargets.of(Objects.requireNonNull(cluster.get()), true)) {
        Map<String, List<Labels>> whole = new Page(target, name -> true).seriesByMetric;
        Set<String> unasked = new Page(target, name -> false).seriesByMetric.keySet();
        for (String metric : whole.keySet()) {
          if (!unasked.contains(metric)) {
            skipped.add(metric);
            assertThat(new Page(target, metric::equals).seriesByMetric.get(metric))
                .as("%s of %s", metric, target.labels())
                .isEqualTo(whole.get(metric));
          }
        }
      }
    }

    assertThat(skipped)
        .contains(
            "envoy_http_downstream_rq_time",
            "envoy_cluster_retry_upstream_rq",
            "envoy_cluster_circuit_breakers_default_remaining_rq",
            "envoy_cluster_outlier_detection_ejections_active",
            "resilience4j_circuitbreaker_state",
            "request_outcomes_total",
            "node_ntp_offset_seconds",
            "chrony_sourcestats_offset",
            "http_server_request_duration_seconds")
        .doesNotContain(
            "envoy_server_uptime", "node_boot_time_seconds", "process_start_time_seconds");
  }

  @Test
  void aRunIsTheSameWithoutItsMeasures() {
    RunListener discarding =
        new RunListener() {
          @Override
          public boolean discardsMeasures() {
            return true;
          }
        };
    RunRequest request = RunRequest.of(FAILING, 1);

    Report whole = new Simulation().run(request, RunListener.NONE);
    Report bare =
        new Simulation().run(request, new Listeners(List.of(RunListener.NONE, discarding)));

    assertThat(bare.traceHash()).isEqualTo(whole.traceHash());
    assertThat(whole.measures()).containsKey("operations");
    assertThat(bare.measures()).doesNotContainKey("operations");
  }
}
