package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.exposition.TextFormat;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scrapes one exporter with many relabeling configurations, in Skew and in Prometheus. */
class RelabelingIT {
  private static final Exporter EXPORTER =
      sink -> {
        sink.sample(Metric.gauge("a", ""), Labels.of("k", "One", "pod", "own"), 1);
        sink.sample(Metric.gauge("a", ""), Labels.of("k", "Two", "pod", "own"), 2);
        sink.histogram(
            Metric.histogram("h", ""), Labels.EMPTY, new double[] {1}, new long[] {3, 4}, 9);
      };

  /** Job settings, then a pattern that the stored samples match, or with "!" do not match. */
  private static final String CASES =
      """
      labels: {pod: p} => exported_pod="own".*pod="p"
      labels: {pod: p}, honor_labels: true => !exported_pod
      labels: {instance: i} => instance="i".*le="1",
      relabel_configs: [{source_labels: [__meta_skew_role, none, region], target_label: x}] => x="etcd;;eu"
      relabel_configs: [{source_labels: [region], regex: "(e)(?P<n>u)", target_label: "x$1", replacement: "${n}-$1x-$$-$9-$"}] => xe="u--[$]--[$]"
      relabel_configs: [{source_labels: [region], regex: e, target_label: x, replacement: z}] => !x=
      relabel_configs: [{target_label: region, replacement: ""}] => !region
      relabel_configs: [{target_label: x, replacement: 1.50}] => x="1.50"
      relabel_configs: [{target_label: __tmp, replacement: z}] => !__tmp
      relabel_configs: [{action: Keep, source_labels: [region], regex: us|e}] => !up
      relabel_configs: [{action: drop, source_labels: [region], regex: e.}] => !up
      relabel_configs: [{action: keepequal, source_labels: [__meta_skew_region], target_label: region}] => up.* 1.0
      relabel_configs: [{action: dropequal, source_labels: [__meta_skew_region], target_label: region}] => !up
      relabel_configs: [{action: hashmod, source_labels: [region], modulus: 1000, target_label: x}] => x="563"
      relabel_configs: [{action: labelmap, regex: __meta_kubernetes_pod_label_(.+)}] => app="etcd"
      relabel_configs: [{action: labeldrop, regex: job|region}] => !job
      relabel_configs: [{action: labelkeep, regex: case}] => !up
      relabel_configs: [{action: uppercase, source_labels: [region], target_label: x}] => x="EU"
      metric_relabel_configs: [{action: lowercase, source_labels: [k], target_label: k}] => k="two"
      metric_relabel_configs: [{action: drop, source_labels: [__name__], regex: up|a}] => post_metric_relabeling.* 4.0
      metric_relabel_configs: [{action: drop, source_labels: [le], regex: 1}] => !le="1"
      metric_relabel_configs: [{source_labels: [__name__], target_label: __name__, replacement: "my_$1"}] => my_h_sum.* 9.0
      metric_relabel_configs: [{action: labeldrop, regex: k}] => a[{].* 1.0
      metric_relabel_configs: [{action: labelkeep, regex: __name__|case|k|le}] => h_sum[{]case="0"}
      metric_relabel_configs: [{source_labels: [__meta_skew_role], target_label: x}] => !x=
      metric_relabel_configs: [{action: labeldrop, regex: __name__}] => up.* 0.0
      metric_relabel_configs: [{source_labels: [__name__], regex: h_sum, target_label: __name__, replacement: ""}] => !k="One"
      """;

  static List<String> cases() {
    return CASES.lines().toList();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void storesTheRelabeledSeries(String line) throws BadFileException {
    String expected = line.split(" => ", 2)[1];

    String stored = String.join("\n", scrape(profile(line, 0), target(2379)));

    if (expected.startsWith("!")) {
      assertThat(stored).doesNotContainPattern(expected.substring(1));
    } else {
      assertThat(stored).containsPattern(expected);
    }
  }

  @Test
  @Tag("soak")
  void prometheusStoresTheSameSeries(@TempDir Path directory) throws Exception {
    RealTools.require("prometheus");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", TextFormat.PROMETHEUS.contentType());
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(
                  MetricsPage.of(EXPORTER, TextFormat.PROMETHEUS).getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    DiscoveredTarget target = target(server.getAddress().getPort());
    try (RealPrometheus prometheus = RealPrometheus.start(configuration(target), directory)) {
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < cases().size(); i++) {
        expected.addAll(scrape(profile(cases().get(i), i), target));
      }

      assertThat(comparable(expected)).hasSizeGreaterThan(150);
      // Each job starts at its own time, and a scrape can time out on a busy machine.
      Poll.untilAsserted(
          () ->
              assertThat(comparable(query(prometheus, "{case!=''}")))
                  .containsExactlyInAnyOrderElementsOf(comparable(expected)));
    } finally {
      server.stop(0);
    }
  }

  /** Leaves out timings, churn, and how far the last two cases get before their scrapes fail. */
  private static List<String> comparable(List<String> samples) {
    String failed = "samples.*case=\"(%d|%d)\"".formatted(cases().size() - 2, cases().size() - 1);
    return samples.stream()
        .filter(each -> !each.matches("scrape_(duration|series|" + failed + ").*"))
        .toList();
  }

  private static String configuration(DiscoveredTarget target)
      throws BadFileException, IOException {
    StringBuilder text = new StringBuilder("scrape_configs:\n");
    for (int i = 0; i < cases().size(); i++) {
      Labels labels =
          target.discoveredLabels(profile(cases().get(i), i).job(ScrapeJob.named("etcd")));
      text.append(
          "- {job_name: j%d, static_configs: [{targets: ['%s'], labels: %s}], %s}\n"
              .formatted(
                  i,
                  target.address(),
                  new ObjectMapper().writeValueAsString(labels.toMap()),
                  cases().get(i).replaceAll("^labels: \\{.*?},?| => .*", "")));
    }
    return text.toString();
  }

  private static List<String> query(RealPrometheus prometheus, String query)
      throws IOException, InterruptedException {
    PromqlResult result =
        QueryJson.read(prometheus.instant(query, System.currentTimeMillis()).path("data"));
    return ((PromqlResult.Vector) result)
        .samples().stream().map(each -> each.labels() + " " + each.value()).toList();
  }

  private static DiscoveredTarget target(int port) {
    return new DiscoveredTarget(ScrapeJob.named("etcd"), "127.0.0.1", "etcd", "eu", port);
  }

  private static MonitoringProfile profile(String line, int number) throws BadFileException {
    return MonitoringProfile.read(
        "p.yml",
        "{promql_mode: 2, scrape_interval: 1s, labels: {case: %d}, jobs: {etcd: {%s}}}"
            .formatted(number, line.split(" => ", 2)[0]));
  }

  private static List<String> scrape(MonitoringProfile profile, DiscoveredTarget target) {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    Scraper scraper = new Scraper(store, profile.scrapeSettings(), 0);
    target
        .resolveIfValid(profile)
        .ifPresent(
            resolved ->
                scraper.add(
                    new ScrapeTarget(
                        resolved.labels(),
                        EXPORTER,
                        () -> ScrapeAnswer.page(0),
                        Optional.of(resolved.config())),
                    0));
    scraper.scrape(3 * SimTime.SECOND);
    List<String> stored = new ArrayList<>();
    for (Series series : store.select(List.of(), 0, 3_000)) {
      Samples samples = new Samples();
      series.read(0, 3_000, samples);
      stored.add(series.labels() + " " + samples.valueAt(2));
    }
    return stored;
  }
}
