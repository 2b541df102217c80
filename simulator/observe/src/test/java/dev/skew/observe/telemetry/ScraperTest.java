package dev.skew.observe.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ScraperTest {

  private static final long START_MILLIS = 1_767_225_600_000L;
  private static final long INTERVAL_NANOS = 15 * SimTime.SECOND;
  private static final Labels ETCD_0 = Labels.of("job", "etcd", "instance", "etcd-0:2379");
  private static final Metric LEADER = Metric.gauge("has_leader", "Whether there is a leader.");
  private static final Metric SENT = Metric.counter("sent_total", "What was sent.");
  private static final Metric FSYNC = Metric.histogram("fsync_seconds", "How long a sync took.");

  private final TimeSeriesStore store = new TimeSeriesStore(86_400_000);
  private final Scraper scraper = new Scraper(store, ScrapeSettings.DEFAULT, START_MILLIS);

  private ScrapeAnswer answer = ScrapeAnswer.page(250 * SimTime.MILLISECOND);
  private final List<String> peers = new ArrayList<>(List.of("a", "b"));

  private void export(MetricSink sink) {
    sink.sample(LEADER, Labels.EMPTY, 1);
    for (String peer : peers) {
      sink.sample(SENT, Labels.of("To", peer), 7);
    }
  }

  private void add(Labels labels, Exporter exporter) {
    scraper.add(new ScrapeTarget(labels, exporter, () -> answer, Optional.empty()), 0);
  }

  @Test
  void everyTargetIsScrapedOnceAnIntervalAtItsOwnOffset() {
    for (int i = 0; i < 100; i++) {
      add(Labels.of("job", "node", "instance", "node-" + i), this::export);
    }
    List<Long> times = new ArrayList<>();
    while (scraper.nextScrapeNanos() <= 4 * INTERVAL_NANOS) {
      times.add(scraper.nextScrapeNanos());
      scraper.scrape(scraper.nextScrapeNanos());
    }

    assertThat(times.get(0)).isPositive();
    assertThat(times).isSorted();
    assertThat(new TreeSet<>(times).headSet(INTERVAL_NANOS + 1)).hasSizeGreaterThan(90);
    assertThat(samples("up{instance=\"node-7\", job=\"node\"}")).hasSize(4);
  }

  @Test
  void writesReportSeriesForEachScrape() {
    add(ETCD_0, this::export);

    scrape(2);

    assertThat(samples("up" + of(ETCD_0))).containsExactly(1.0, 1.0);
    assertThat(samples("scrape_duration_seconds" + of(ETCD_0))).containsExactly(0.25, 0.25);
    assertThat(samples("scrape_samples_scraped" + of(ETCD_0))).containsExactly(3.0, 3.0);
    assertThat(samples("scrape_series_added" + of(ETCD_0))).containsExactly(3.0, 0.0);
  }

  @Test
  void aHistogramBecomesCumulativeBucketsASumAndACount() {
    add(
        ETCD_0,
        sink ->
            sink.histogram(
                FSYNC, Labels.EMPTY, new double[] {0.001, 1}, new long[] {5, 2, 1}, 3.5));

    scrape(1);

    String where = "instance=\"etcd-0:2379\", job=\"etcd\"";
    assertThat(samples("fsync_seconds_bucket{" + where + ", le=\"0.001\"}")).containsExactly(5.0);
    assertThat(samples("fsync_seconds_bucket{" + where + ", le=\"1.0\"}")).containsExactly(7.0);
    assertThat(samples("fsync_seconds_bucket{" + where + ", le=\"+Inf\"}")).containsExactly(8.0);
    assertThat(samples("fsync_seconds_sum{" + where + "}")).containsExactly(3.5);
    assertThat(samples("fsync_seconds_count{" + where + "}")).containsExactly(8.0);
  }

  @Test
  void aSeriesThatVanishesEndsAtTheNextScrape() {
    add(ETCD_0, this::export);
    scrape(1);
    peers.remove("a");

    scrape(2);

    assertThat(samples("sent_total{To=\"a\", " + of(ETCD_0).substring(1)))
        .containsExactly(7.0, Samples.STALE);
    assertThat(samples("sent_total{To=\"b\", " + of(ETCD_0).substring(1)))
        .containsExactly(7.0, 7.0, 7.0);
  }

  @Test
  void aFailedScrapeMarksSeriesStaleOnceUntilTheNextSuccess() {
    add(ETCD_0, this::export);
    scrape(1);
    answer = ScrapeAnswer.refusal(SimTime.MILLISECOND);
    scrape(2);
    answer = ScrapeAnswer.page(0);
    scrape(1);

    assertThat(samples("up" + of(ETCD_0))).containsExactly(1.0, 0.0, 0.0, 1.0);
    assertThat(samples("has_leader" + of(ETCD_0))).containsExactly(1.0, Samples.STALE, 1.0);
    assertThat(samples("scrape_series_added" + of(ETCD_0))).containsExactly(3.0, 0.0, 0.0, 0.0);
  }

  @Test
  void aResponseAfterTheTimeoutFailsTheScrape() {
    add(ETCD_0, this::export);
    answer = ScrapeAnswer.page(11 * SimTime.SECOND);
    scrape(1);
    answer = ScrapeAnswer.SILENCE;
    scrape(1);

    assertThat(samples("up" + of(ETCD_0))).containsExactly(0.0, 0.0);
    assertThat(samples("scrape_duration_seconds" + of(ETCD_0))).containsExactly(10.0, 10.0);
    assertThat(samples("has_leader" + of(ETCD_0))).isEmpty();
  }

  @Test
  void removingATargetMarksAllItsSeriesStale() {
    add(ETCD_0, this::export);
    scrape(1);

    scraper.remove(ETCD_0);
    scrape(1);

    assertThat(samples("up" + of(ETCD_0))).containsExactly(1.0, Samples.STALE);
    assertThat(samples("has_leader" + of(ETCD_0))).containsExactly(1.0, Samples.STALE);
    assertThat(scraper.nextScrapeNanos()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aSuccessorWithOtherLabelsEndsTheSeriesOfARemovedTarget() {
    Optional<TargetConfig> config =
        Optional.of(
            new TargetConfig(ETCD_0, 15 * SimTime.SECOND, SimTime.SECOND, false, Optional.empty()));
    Labels moved = ETCD_0.with("node", "other");
    scraper.add(new ScrapeTarget(ETCD_0, this::export, () -> ScrapeAnswer.page(0), config), 0);
    scrape(1);

    scraper.remove(ETCD_0);
    scraper.add(
        new ScrapeTarget(moved, this::export, () -> ScrapeAnswer.page(0), config),
        scraper.nextScrapeNanos() - SimTime.SECOND);
    scrape(1);

    assertThat(samples("up" + of(ETCD_0))).containsExactly(1.0, Samples.STALE);
    assertThat(samples("up" + of(moved))).containsExactly(1.0);
  }

  @Test
  void aTargetAddedAgainBeforeItsNextScrapeContinues() {
    add(ETCD_0, this::export);
    scrape(1);

    scraper.remove(ETCD_0);
    add(ETCD_0, sink -> sink.sample(LEADER, Labels.EMPTY, 0));
    scrape(1);

    assertThat(samples("up" + of(ETCD_0))).containsExactly(1.0, 1.0);
    assertThat(samples("has_leader" + of(ETCD_0))).containsExactly(1.0, 0.0);
    assertThat(samples("sent_total{To=\"a\", " + of(ETCD_0).substring(1)))
        .containsExactly(7.0, Samples.STALE);
  }

  @Test
  void aConflictingExporterLabelGetsAPrefix() {
    add(ETCD_0, sink -> sink.sample(LEADER, Labels.of("job", "x", "exported_job", "y"), 1));

    scrape(1);

    assertThat(
            samples(
                "has_leader{exported_exported_job=\"x\", exported_job=\"y\","
                    + " instance=\"etcd-0:2379\", job=\"etcd\"}"))
        .containsExactly(1.0);
  }

  @Test
  void rejectsADuplicateTarget() {
    add(ETCD_0, this::export);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> add(ETCD_0, this::export))
        .withMessageContaining("already exists");
  }

  @Test
  void ofAnUnreadMetricOneSeriesShowsTheName() {
    scraper.restrictTo("has_leader"::equals);
    scraper.keepOnlyNamesOfUnread();
    add(ETCD_0, this::export);

    scrape(2);

    assertThat(samples("has_leader" + of(ETCD_0))).containsExactly(1.0, 1.0);
    assertThat(
            store.select(List.of(LabelMatcher.equal(Labels.NAME, "sent_total")), 0, Long.MAX_VALUE))
        .hasSize(1);
  }

  @Test
  void afterItsFirstPageATargetNeedsOnlyMetricsWithASeriesThatIsRead() {
    List<List<Metric>> needed = new ArrayList<>();
    scraper.restrictTo("fsync_seconds_count"::equals);
    add(
        ETCD_0,
        sink -> {
          needed.add(
              List.of(SENT, FSYNC).stream().filter(each -> sink.needsAny(List.of(each))).toList());
          export(sink);
        });

    scrape(2);

    assertThat(needed).containsExactly(List.of(SENT, FSYNC), List.of(FSYNC));
  }

  private void scrape(int times) {
    for (int i = 0; i < times; i++) {
      scraper.scrape(scraper.nextScrapeNanos());
    }
  }

  private static String of(Labels labels) {
    return labels.toString();
  }

  /** Returns the values of the series whose labels format as the given text. */
  private List<Double> samples(String labels) {
    Samples samples = new Samples();
    store.select(List.of(), 0, Long.MAX_VALUE).stream()
        .filter(each -> each.labels().toString().equals(labels))
        .forEach(each -> each.read(0, Long.MAX_VALUE, samples));
    List<Double> values = new ArrayList<>();
    for (int i = 0; i < samples.size(); i++) {
      values.add(samples.valueAt(i));
    }
    return values;
  }
}
