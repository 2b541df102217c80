package dev.skew.observe.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.TargetConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A restart ends the past of a process in the first scrape that shows it. */
class ContinuedExporterTest {
  private static final long START_MILLIS = 1_800_000_000_000L;
  private static final String STARTED = "process_start_time_seconds";

  private final Map<String, Double> live = new TreeMap<>();
  private final Exporter exporter =
      sink ->
          live.forEach(
              (name, value) -> {
                Metric metric =
                    name.equals(STARTED) ? Metric.gauge(name, "") : Metric.counter(name, "");
                if (sink.needsAny(List.of(metric))) {
                  sink.sample(metric, Labels.EMPTY, value);
                }
              });
  private final ContinuedExporter continued = continued();
  private long nowMillis;

  private ContinuedExporter continued() {
    HealthyRun run = new HealthyRun(START_MILLIS, 10_000, 10_000, 24, 1);
    ScrapeTarget target =
        new ScrapeTarget(
            Labels.of(Map.of("job", "api", "instance", "api-0")),
            exporter,
            () -> ScrapeAnswer.page(0),
            Optional.of(
                new TargetConfig(
                    Labels.EMPTY, SimTime.SECOND, SimTime.SECOND, false, Optional.empty())));
    while (!run.isComplete()) {
      double seconds = run.nextMillis() / 1e3;
      live.putAll(
          Map.of(
              STARTED, START_MILLIS / 1e3, "all_total", seconds * 10, "rare_total", seconds / 10));
      run.snapshot(List.of(target));
    }

    long joinMillis = run.millisAt(HealthyRun.JOIN);
    Resampling resampling = new Resampling(run, List.of(run), 8_640, at -> 1, new Seed(1));
    List<MetricHistory> history =
        run.targets().values().iterator().next().readings().values().stream()
            .map(
                each ->
                    new MetricHistory(
                        each, run, List.of(Optional.of(each)), resampling, ScheduledMetrics.NONE))
            .toList();
    return new ContinuedExporter(exporter, history, run, () -> nowMillis, () -> joinMillis);
  }

  private Map<String, Double> scrape(int second, Map<String, Double> values) {
    Map<String, Double> scraped = new TreeMap<>();
    nowMillis = START_MILLIS + second * 1_000L;
    live.clear();
    live.putAll(values);
    continued.collect(
        new MetricSink() {
          @Override
          public boolean needsAny(List<Metric> metrics) {
            return metrics.stream().anyMatch(each -> each.name().equals("read_total"));
          }

          @Override
          public void sample(Metric metric, Labels labels, double value) {
            scraped.put(metric.name(), value);
          }

          @Override
          public void histogram(
              Metric metric, Labels labels, double[] bounds, long[] counts, double sum) {
            throw new AssertionError("there is no histogram");
          }
        });
    return scraped;
  }

  @Test
  void aCounterThatReturnsAfterARestartHasNoPast() {
    assertThat(scrape(15, Map.of("all_total", 150.0, "rare_total", 1.0)).get("rare_total"))
        .isGreaterThan(8_000);
    scrape(30, Map.of("all_total", 20.0));

    assertThat(scrape(45, Map.of("all_total", 170.0, "rare_total", 2.0))).isEqualTo(live);
  }

  @Test
  void afterTheFirstScrapeItSkipsWhatIsNeitherReadNorHasAPast() {
    Map<String, Double> values = Map.of("all_total", 150.0, "read_total", 1.0, "other_total", 1.0);

    assertThat(scrape(15, values)).containsKeys("all_total", "read_total", "other_total");
    assertThat(scrape(30, values))
        .containsKeys("all_total", "read_total")
        .doesNotContainKey("other_total");
  }

  @Test
  void aRestartRenewsTheStartTimeEvenIfTheClockIsOff() {
    double seconds = START_MILLIS / 1e3;
    assertThat(scrape(15, Map.of("all_total", 150.0, STARTED, seconds)).get(STARTED))
        .isLessThan(seconds - 80_000);

    assertThat(scrape(30, Map.of("all_total", 20.0, STARTED, seconds + 328))).isEqualTo(live);
  }
}
