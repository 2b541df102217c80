package dev.skew.observe.exposition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.ScrapedSample;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricsPageTest {

  private static final Metric SENT = Metric.counter("sent_total", "What was \"sent\".");
  private static final Metric COMMITTED = Metric.gauge("committed_total", "A gauge all the same.");
  private static final Metric LAG = Metric.untyped("lag", "");
  private static final Metric ERRORS = Metric.counter("errors", "Named badly.");
  private static final Metric FSYNC = Metric.histogram("fsync_seconds", "How long a sync took.");

  private static final Exporter EXPORTER =
      sink -> {
        sink.sample(SENT, Labels.of("To", "a\"b"), 12_345_678);
        sink.sample(COMMITTED, Labels.EMPTY, 7);
        sink.sample(SENT, Labels.of("To", "c"), 0.25);
        sink.sample(LAG, Labels.EMPTY, Double.NaN);
        sink.sample(ERRORS, Labels.EMPTY, 1);
        sink.histogram(FSYNC, Labels.EMPTY, new double[] {0.001, 1}, new long[] {5, 2, 1}, 3.5);
      };

  @Test
  void anEscapedHistogramKeepsItsSuffixes() {
    Metric family = Metric.histogram("rpc.time", "");
    Labels series = Labels.of(Labels.NAME, "rpc.time_sum").with("rpc.method", "get");
    List<ScrapedSample> samples = List.of(new ScrapedSample(family, series, 2));

    assertThat(
            MetricsPage.ofTarget(Labels.EMPTY, samples, TextFormat.PROMETHEUS, NameEscaping.DOTS))
        .isEqualTo("# TYPE rpc_dot_time histogram\nrpc_dot_time_sum{rpc_dot_method=\"get\"} 2\n");
  }

  @Test
  void writesTheClassicTextFormat() {
    assertThat(MetricsPage.of(EXPORTER, TextFormat.PROMETHEUS))
        .isEqualTo(
            """
            # HELP sent_total What was "sent".
            # TYPE sent_total counter
            sent_total{To="a\\"b"} 1.2345678e+07
            sent_total{To="c"} 0.25
            # HELP committed_total A gauge all the same.
            # TYPE committed_total gauge
            committed_total 7
            # TYPE lag untyped
            lag NaN
            # HELP errors Named badly.
            # TYPE errors counter
            errors 1
            # HELP fsync_seconds How long a sync took.
            # TYPE fsync_seconds histogram
            fsync_seconds_bucket{le="0.001"} 5
            fsync_seconds_bucket{le="1"} 7
            fsync_seconds_bucket{le="+Inf"} 8
            fsync_seconds_sum 3.5
            fsync_seconds_count 8
            """);
  }

  @Test
  void openMetricsIsStricterAboutNames() {
    assertThat(MetricsPage.of(EXPORTER, TextFormat.OPEN_METRICS))
        .contains("# HELP sent What was \\\"sent\\\".\n# TYPE sent counter\nsent_total{To=")
        .contains("# TYPE committed_total gauge\n")
        .contains("# TYPE lag unknown\n")
        .contains("# TYPE errors unknown\n")
        .contains("fsync_seconds_bucket{le=\"1.0\"} 7\n")
        .endsWith("fsync_seconds_count 8\n# EOF\n");
  }
}
