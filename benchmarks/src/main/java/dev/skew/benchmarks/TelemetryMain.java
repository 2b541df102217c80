package dev.skew.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeSettings;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.StoreSize;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Measures the bytes and time per sample, and range queries in alternation with a real Prometheus
 * that holds the same samples.
 */
public final class TelemetryMain {

  private static final int MEMBERS = 20;
  private static final int WARM_UPS = 20;
  private static final int ROUNDS = Statistics.rounds(21);
  private static final long QUERY_STEP_SECONDS = 60;
  private static final long HOUR_NANOS = 60 * SimTime.MINUTE;

  private static final List<String> QUERIES =
      List.of(
          "histogram_quantile(0.99, sum by (le) (rate(x_bucket[5m])))",
          "rate(x_bucket[5m])",
          "sum(x_bucket)",
          "max_over_time(x_bucket[1h])");

  private TelemetryMain() {}

  /** Runs the benchmark, skipping the comparison if Prometheus is not installed. */
  public static void main(String[] arguments) throws Exception {
    scrape(HOUR_NANOS);
    Rounds.publish("samples", TelemetryMain::samples);
    if (PrometheusServer.isInstalled()) {
      compare().publish("queries", ROUNDS);
    } else {
      System.err.println("Skipped the queries: prometheus and promtool are not on PATH.");
    }
  }

  private static Table samples() {
    Table table = new Table();
    add(table, "3 min", scrape(3 * SimTime.MINUTE));
    add(table, "1 h", scrape(HOUR_NANOS));
    add(table, "24 h", scrape(24 * HOUR_NANOS));
    return table;
  }

  /** The final size of a store, and the CPU time of all scrapes. */
  private record ScrapeCost(StoreSize size, long costNanos) {}

  private static ScrapeCost scrape(long spanNanos) {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    Scraper scraper = new Scraper(store, ScrapeSettings.DEFAULT, 0);
    for (int i = 0; i < MEMBERS; i++) {
      Labels labels = Labels.of("job", "member", "instance", "member-" + i);
      SyntheticExporter member =
          new SyntheticExporter(new Seed(1).fork("telemetry", "member-" + i).random());
      scraper.add(
          new ScrapeTarget(labels, member, () -> ScrapeAnswer.page(0), Optional.empty()), 0);
    }
    Stopwatch stopwatch = new Stopwatch();
    stopwatch.start();
    while (scraper.nextScrapeNanos() <= spanNanos) {
      scraper.scrape(scraper.nextScrapeNanos());
    }
    stopwatch.stop();
    return new ScrapeCost(store.size(), stopwatch.costNanos());
  }

  private static void add(Table table, String span, ScrapeCost cost) {
    StoreSize size = cost.size();
    double samples = size.samples();
    table.putText(span, "samples", "%,d", size.samples());
    table.putText(span, "scrape time per sample", "%,.0f ns", cost.costNanos() / samples);
    table.putText(span, "size per sample", "%.2f B", size.sampleBytes() / samples);
    table.putText(
        span,
        "with series overhead",
        "%.2f B",
        (size.sampleBytes() + size.seriesBytes()) / samples);
  }

  private static Table compare() throws IOException, InterruptedException {
    Table table = new Table();
    try (QueryServer server = new QueryServer()) {
      ReferenceSeries.fill(server.store(), new Seed(1).fork("telemetry", "reference").random());
      ApiClient skew = server.listen();
      try (PrometheusServer prometheus = PrometheusServer.start(server.store())) {
        for (String query : QUERIES) {
          compare(table, query, skew, prometheus);
        }
      }
    }
    return table;
  }

  private static void compare(
      Table table, String query, ApiClient skew, PrometheusServer prometheus)
      throws IOException, InterruptedException {
    // No sample lies on the edge of a range, where Prometheus 2 and 3 differ.
    long start = ReferenceSeries.START_SECONDS + 607;
    long end = ReferenceSeries.END_SECONDS;
    double[] ours = new double[ROUNDS];
    double[] theirs = new double[ROUNDS];
    for (int round = -WARM_UPS; round < ROUNDS; round++) {
      long startNanos = System.nanoTime();
      String ourBody = skew.range(query, start, end, QUERY_STEP_SECONDS);
      long switchNanos = System.nanoTime();
      String theirBody = prometheus.api().range(query, start, end, QUERY_STEP_SECONDS);
      long endNanos = System.nanoTime();
      if (round == -WARM_UPS) {
        requireEqual(query, series(ourBody), series(theirBody));
      }
      if (round >= 0) {
        ours[round] = (switchNanos - startNanos) / 1e6;
        theirs[round] = (endNanos - switchNanos) / 1e6;
      }
    }
    double skewMillis = Statistics.median(ours);
    double prometheusMillis = Statistics.median(theirs);
    String row = "`" + query + "`";
    table.put(row, "Skew", skewMillis, "%,.0f ms");
    table.put(row, "Prometheus " + prometheus.version(), prometheusMillis, "%,.0f ms");
    table.putText(row, "speedup", "%.1fx", prometheusMillis / skewMillis);
  }

  private static JsonNode series(String body) throws IOException {
    return new ObjectMapper().readTree(body).at("/data/result");
  }

  private static void requireEqual(String query, JsonNode ours, JsonNode theirs) {
    if (ours.isEmpty() || !ours.equals((one, other) -> isClose(one, other) ? 0 : 1, theirs)) {
      throw new IllegalStateException("the results of " + query + " differ or are empty");
    }
  }

  /** Sample values are strings, whose last digits depend on the order of summation. */
  private static boolean isClose(JsonNode ours, JsonNode theirs) {
    double expected = theirs.asDouble(Double.NaN);
    return ours.equals(theirs)
        || (ours.isTextual()
            && Math.abs(ours.asDouble(Double.NaN) - expected) <= 1e-9 * Math.abs(expected));
  }
}
