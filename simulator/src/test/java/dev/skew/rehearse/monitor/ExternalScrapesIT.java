package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.ScrapedSample;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import dev.skew.world.meter.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a scraper outside the simulation gets from each built-in system. */
class ExternalScrapesIT {

  private static final long WALL_MILLIS = 2_000_000_000_000L;
  private static final int SECONDS = 130;

  /** Whole weeks, so that schedules and daily curves stay the same. */
  private static final Duration LATER = Duration.ofDays(7 * 100);

  private static final Pattern DESCRIBES_TIME =
      Pattern.compile("since the epoch|^When |^Time (of the last|at which)|[Tt]imestamp of");

  /** Has the exporters that remember earlier scrapes: cAdvisor's, and those with history. */
  private static final String PODS =
      """
      name: pods
      duration: 3m
      history: 1h
      topology: { nodes: [{ role: kubernetes, count: 2 }] }
      services: { graph: [{ name: web }] }
      kubernetes:
        images: [{ name: report, runs: 10s }]
        objects:
          - { kind: Deployment, metadata: { name: web }, spec: { replicas: 2 } }
          - { kind: CronJob, metadata: { name: report }, spec: { schedule: "* * * * *", jobTemplate: { spec: {} } } }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      monitoring: kube-prometheus
      timeline:
        - { at: 20s, fault: chaos kube break --object deployment/web --with leaking-image --amount 300Mi }
        - { at: 40s, fault: chaos scrape fail --job kubelet --duration 40s }
        - { at: 60s, fault: chaos node crash --kind power --nodes kubernetes-0 --duration 20s }
      """;

  static Stream<Named<String>> scenarios() throws IOException {
    return Stream.of(
        Named.of("pods", PODS),
        Named.of("reference", BundledText.read(Monitoring.class, "reference-cluster.yaml")),
        Named.of("postgres", builtIn("postgres/primary-lost")),
        Named.of("certificates", builtIn("etcd/expired-certificates")),
        Named.of("signals", builtIn("shop") + everyGaugeSignal()));
  }

  static Stream<Named<String>> longRuns() throws IOException {
    return Soak.ENABLED ? scenarios() : Stream.of(Named.of("pods", PODS));
  }

  private static String builtIn(String name) throws IOException {
    return Files.readString(Checkout.path("scenarios/" + name + ".yaml"))
        .replaceAll("(?m)^(start|history|monitoring): .*", "");
  }

  /** Presets consist of bindings, so this covers whatever a preset can export as a gauge. */
  private static String everyGaugeSignal() {
    StringBuilder profile = new StringBuilder("monitoring:\n  metrics:\n");
    for (Signal signal : Signal.values()) {
      if (signal.type() == Signal.Type.GAUGE) {
        String name = signal.name().toLowerCase(Locale.ROOT);
        String unit = signal.isTime() ? ", unit: milliseconds" : "";
        profile.append("  - { name: own_%s, signal: %s%s }\n".formatted(name, name, unit));
      }
    }
    return profile.toString();
  }

  /** An undeclared time differs between the two dates, and so does any other declared value. */
  @ParameterizedTest
  @MethodSource("scenarios")
  void onTheWallClockNoSampleDependsOnTheSimulatedDate(String scenario) {
    try (Watched first = Watched.begin(scenario);
        Watched later =
            Watched.begin(
                scenario + "start: " + TestScenarios.read(scenario).start().plus(LATER))) {
      for (int second = 10; second <= (Soak.ENABLED ? SECONDS : 10); second += 40) {
        Map<String, Double> expected = largestByMetric(first.scrapeAllAt(second));
        List<ScrapedSample> actual = later.scrapeAllAt(second);

        largestByMetric(actual)
            .forEach(
                (metric, value) ->
                    assertThat(value)
                        .as(metric)
                        .isCloseTo(expected.get(metric), within(LATER.toSeconds() / 2.0)));
        assertDescribedTimesAreDeclared(
            actual.stream().map(ScrapedSample::family).distinct().toList());
      }
    }
  }

  /** Finds the times that are 0 in a short run. */
  static void assertDescribedTimesAreDeclared(List<Metric> metrics) {
    assertThat(metrics)
        .filteredOn(each -> DESCRIBES_TIME.matcher(each.help()).find())
        .isNotEmpty()
        .allMatch(each -> each.time().isPresent());
  }

  @ParameterizedTest
  @MethodSource("longRuns")
  void scrapingChangesNeitherTheTraceNorTheOwnSeries(String scenario) {
    try (Watched alone = Watched.begin(scenario);
        Watched scraped = Watched.begin(scenario)) {
      for (int second = 1; second <= SECONDS; second += 3) {
        scraped.scrapeAllAt(second);
      }
      alone.run().advanceTo(scraped.run().nowNanos());

      assertThat(scraped.run().report().traceHash()).isEqualTo(alone.run().report().traceHash());
      assertThat(scraped.storedSince(0)).containsExactlyEntriesOf(alone.storedSince(0));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node/kubernetes-0:9100",
        "kubelet/kubernetes-1:10250",
        "kube-state-metrics/kube-state-metrics:8080"
      })
  void aScrapeGivesWhatTheOwnScraperStoresAtTheSameTime(String id) {
    try (Watched watched = Watched.begin(PODS)) {
      Monitoring monitoring = watched.monitoring();
      ScrapeTarget target = monitoring.external().find(id).orElseThrow();
      long intervalNanos = target.config().orElseThrow().intervalNanos();
      long firstMillis =
          new Scraper(
                  new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS),
                  monitoring.scrapeSettings(),
                  monitoring.millisAt(0))
              .firstScrapeMillis(target);

      for (long nanos = monitoring.dates().nanosAt(firstMillis);
          nanos < watched.run().endNanos();
          nanos += intervalNanos) {
        watched.run().advanceTo(nanos);
        Optional<List<ScrapedSample>> page = monitoring.external().scrape(target);

        Map<Labels, List<Double>> scraped = new TreeMap<>();
        scraped.put(target.labels().with(Labels.NAME, "up"), List.of(page.isPresent() ? 1.0 : 0.0));
        page.orElse(List.of()).forEach(each -> scraped.put(each.series(), List.of(each.value())));
        Map<Labels, List<Double>> stored = watched.storedSince(monitoring.millisAt(nanos));
        stored.keySet().removeIf(series -> series.metric().startsWith("scrape_"));
        assertThat(scraped).containsExactlyEntriesOf(stored);
      }
    }
  }

  @Test
  void aReplacedPodLeavesWithoutBeingDown() {
    String rollout = "timeline: [{ at: 20s, fault: chaos kube restart --object deployment/web }]";
    try (Watched watched = Watched.begin(PODS.replaceFirst("(?s)timeline:.*", rollout))) {
      ExternalScrapes scrapes = watched.monitoring().external();
      watched.run().advanceTo(19 * SimTime.SECOND);
      String pod =
          scrapes.targets().keySet().stream()
              .filter(id -> id.contains("/web-"))
              .findFirst()
              .orElseThrow();
      assertThat(scrapes.find(pod).flatMap(scrapes::scrape).orElseThrow()).isNotEmpty();

      for (int second = 20; second < SECONDS && scrapes.targets().containsKey(pod); second++) {
        watched.run().advanceTo(second * SimTime.SECOND);
      }

      assertThat(scrapes.find(pod).flatMap(scrapes::scrape).orElseThrow()).isEmpty();
      watched.run().advanceTo(SECONDS * SimTime.SECOND);
      assertThat(scrapes.find(pod)).isEmpty();
      assertThat(scrapes.targets().keySet()).filteredOn(id -> id.contains("/web-")).hasSize(2);
    }
  }

  /** Series cannot be compared one by one, because the name of a job contains its date. */
  private static Map<String, Double> largestByMetric(List<ScrapedSample> samples) {
    return samples.stream()
        .collect(Collectors.toMap(each -> each.series().metric(), ScrapedSample::value, Math::max));
  }

  private record Watched(Run run, Monitoring monitoring) implements AutoCloseable {

    static Watched begin(String text) {
      Scenario scenario = TestScenarios.read(text);
      long endNanos = Math.min(SECONDS * SimTime.SECOND, scenario.duration().toNanos());
      RunRequest request = new RunRequest(scenario, 1, List.of(), OptionalLong.of(endNanos));
      Monitoring monitoring = new Monitoring(request, List.of());
      return new Watched(Run.begin(request, monitoring), monitoring);
    }

    List<ScrapedSample> scrapeAllAt(int second) {
      run.advanceTo(Math.min(second * SimTime.SECOND, run.endNanos()));
      ExternalScrapes scrapes = monitoring.external();
      UnaryOperator<Exporter> conversion = scrapes.onWallClock(WALL_MILLIS + second * 1_000L);
      return scrapes.targets().values().stream()
          .map(target -> target.withExporter(conversion.apply(target.exporter())))
          .flatMap(target -> scrapes.scrape(target).orElse(List.of()).stream())
          .toList();
    }

    /** The values that the run's own scraper has stored, without staleness markers. */
    Map<Labels, List<Double>> storedSince(long fromMillis) {
      Map<Labels, List<Double>> stored = new TreeMap<>();
      for (Series series :
          monitoring.series().withoutHistory().select(List.of(), fromMillis, Long.MAX_VALUE)) {
        Samples samples = new Samples();
        series.read(fromMillis, Long.MAX_VALUE, samples);
        for (int i = 0; i < samples.size(); i++) {
          if (!Samples.isStale(samples.valueAt(i))) {
            stored
                .computeIfAbsent(series.labels(), key -> new ArrayList<>())
                .add(samples.valueAt(i));
          }
        }
      }
      return stored;
    }

    @Override
    public void close() {
      run.close();
    }
  }
}
