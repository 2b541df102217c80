package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.monitor.HistoryFixture.API;
import static dev.skew.rehearse.monitor.HistoryFixture.REQUESTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.kernel.SimTime;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** History joins a run without a step, and behaves like scraped data. */
class RunHistoryIT {

  private static final long DAY = 86_400;
  private static final String HISTORY = "history: 3d\n";
  private static final String RATE = "sum(rate(" + REQUESTS + "[1m]))";

  private static final HistoryFixture HEALTHY =
      HistoryFixture.run(
          API + HISTORY,
          "record: 'all:rate', expr: '" + RATE + "'",
          "record: 'all:peaks', expr: 'all:rate > 20'",
          "record: 'all:slow', expr: 'stddev_over_time(up[2d]) + changes(up[2d]) + resets(up[2d])'",
          "record: before, expr: 'vector(time()) < %d'"
              .formatted(HistoryFixture.request(API).scenario().start().getEpochSecond()),
          "alert: Lingers, expr: before",
          "record: own, expr: '(own + 1) or vector(0)'",
          "alert: Always, expr: 'vector(1)'");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        RATE + "| 17 | 23",
        "sum(rate(" + REQUESTS + "[5m] offset 1d)) | 18 | 22",
        "sum(increase(" + REQUESTS + "[3d])) / 259200 | 19.6 | 20.4",
        "sum(rate(envoy_http_downstream_rq_completed[1m])) | 17 | 23",
        "histogram_quantile(0.5, sum by (le) (rate(http_server_request_duration_seconds_bucket[1m]))) | 0.007 | 0.008",
        "sum(rate(http_server_request_duration_seconds_sum[1m])) / " + RATE + "| 0.0069 | 0.0072",
        "min(min_over_time(up[1d])) | 1 | 1",
        "min(node_timex_sync_status) | 1 | 1",
        "sum(resets(" + REQUESTS + "[1h])) | 0 | 0",
        "sum(changes(process_start_time_seconds[1h])) | 0 | 0",
        "min(time() - process_start_time_seconds) / 86400 | 31.08 | 31.09",
        "min(envoy_server_uptime) / 86400 | 31.08 | 31.09",
        "max(abs(node_time_seconds - timestamp(node_time_seconds))) | 0 | 0.1",
        "min(predict_linear(node_filesystem_avail_bytes[1h], 86400) / node_filesystem_avail_bytes) | 0.99 | 1.01",
        "all:rate | 17 | 23",
        "avg_over_time(all:rate[2d]) | 19.6 | 20.4",
        "count_over_time(all:rate[1d]) | 5760 | 5760",
      })
  void aQueryHasNoStepAtTheStart(String query, double low, double high) {
    assertThat(HEALTHY.over(-120, 180, query))
        .hasSize(61)
        .allSatisfy(value -> assertThat(value).isBetween(low, high));
  }

  @Test
  void thePastHasTheNoiseOfPoissonArrivals() {
    double expected = Math.sqrt(20.0 / 45);

    assertThat(HEALTHY.at(0, "stddev_over_time(all:rate[1d])"))
        .isCloseTo(expected, withinPercentage(35));
  }

  @Test
  void thereIsNothingBeforeHistoryAndNoAlertWithinIt() {
    assertThat(HEALTHY.over(-3 * DAY - 600, -3 * DAY - 1, "up")).isEmpty();
    assertThat(HEALTHY.over(-3 * DAY + 15, -3 * DAY + 15, "up")).isNotEmpty();
    assertThat(HEALTHY.over(-600, -1, "ALERTS")).isEmpty();
  }

  @Test
  void aRecordedSeriesEndsWhereItsRuleReturnsNothing() {
    List<Double> expected =
        HEALTHY.over(-3600, 0, "all:rate").stream().filter(each -> each > 20).toList();

    assertThat(HEALTHY.over(-3600, 0, "all:peaks")).isNotEmpty().isEqualTo(expected);
  }

  @Test
  void aRecordedSeriesThatTheRunDoesNotContinueIsStale() {
    assertThat(HEALTHY.over(-60, -5, "before")).hasSize(12);
    assertThat(HEALTHY.over(15, 180, "before")).isEmpty();
    assertThat(HEALTHY.over(0, 180, "ALERTS{alertname=\"Lingers\"}")).isEmpty();
  }

  @Test
  void theExtremesOfACounterDoNotReadItsPast() {
    PromqlOptions limited =
        PromqlOptions.of(Mode.V3).withLimits(new PromqlOptions.Limits(10, 1_000));
    PromqlEngine engine = new PromqlEngine(limited);
    String query = "max_over_time(%1$s[3d]) - min_over_time(%1$s[3d])".formatted(REQUESTS);
    Monitoring monitoring = HEALTHY.monitoring();

    PromqlResult.Vector result =
        (PromqlResult.Vector)
            engine.instant(
                engine.parse("sum(" + query + ")"), monitoring.series(), monitoring.millisAt(0));

    assertThat(result.samples().get(0).value()).isCloseTo(20.0 * 3 * DAY, withinPercentage(2));
  }

  @ParameterizedTest
  @CsvSource({"crash, 0, 0", "restart, 1, 1"})
  void aCommandDuringTheBootIsVisibleAtOnce(String action, int up, int resets) {
    RunRequest healthy = HistoryFixture.request(API.replace("start: 5s", "start: 30s") + HISTORY);
    TimedCommand command =
        new TimedCommand(SimTime.SECOND, "chaos node " + action + " --nodes api-1");
    RunRequest request =
        new RunRequest(healthy.scenario(), 1, List.of(command), OptionalLong.empty());
    Monitoring monitoring = new Monitoring(request, List.of());
    HistoryFixture run = new HistoryFixture(monitoring, new Simulation().run(request, monitoring));
    String cpu = "process_cpu_seconds_total{instance=~\"api-%d.*\"}";

    assertThat(run.at(30, "min(up)")).isEqualTo(up);
    assertThat(run.at(30, "count(" + cpu.formatted(1) + ") or vector(0)")).isEqualTo(up);
    assertThat(run.at(180, "sum(resets(" + cpu.formatted(1) + "[1h]))")).isEqualTo(resets);
    assertThat(run.at(180, "sum(resets(" + cpu.formatted(0) + "[1h]))")).isZero();
    assertThat(run.over(0, 180, RATE)).allMatch(rate -> rate < 32);
  }

  @Test
  void aRuleThatReadsItselfStartsAnew() {
    assertThat(HEALTHY.at(-60, "own")).isZero();
  }

  @Test
  @Tag("soak")
  void aRuleThatIsTooExpensiveToBackfillFailsItsReaders() {
    assertThatThrownBy(() -> HEALTHY.at(0, "avg_over_time(all:slow[1d])"))
        .hasMessageContaining("history of all:slow");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate", "increase", "sum_over_time", "avg_over_time", "count_over_time"})
  void aLongWindowHasTheValueThatStoredSamplesGive(String function) {
    Monitoring monitoring = HEALTHY.monitoring();
    List<LabelMatcher> name = List.of(LabelMatcher.equal(Labels.NAME, REQUESTS));
    TimeSeriesStore copy = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    for (Series each : monitoring.series().select(name, 0, Long.MAX_VALUE)) {
      Samples samples = new Samples();
      each.read(0, Long.MAX_VALUE, samples);
      for (int i = samples.size() - 8_000; i < samples.size(); i++) {
        copy.add(each.labels(), samples.millisAt(i), samples.valueAt(i));
      }
    }
    String query = "sum(%s(%s[1d]))".formatted(function, REQUESTS);

    PromqlResult.Vector stored =
        (PromqlResult.Vector)
            monitoring
                .engine()
                .instant(monitoring.engine().parse(query), copy, monitoring.millisAt(0) + 100_000);

    assertThat(HEALTHY.at(100, query))
        .isCloseTo(stored.samples().get(0).value(), withinPercentage(1e-10));
  }

  @Test
  void aRestartResetsTheCountersAndTheStartTimeOfItsProcess() {
    HistoryFixture run =
        HistoryFixture.run(
            API + HISTORY + "timeline: [{ at: 1m, fault: chaos node restart --nodes api-1 }]");

    assertThat(run.at(180, "sum(resets(" + REQUESTS + "[1h]))")).isEqualTo(1);
    assertThat(run.at(180, "sum(changes(process_start_time_seconds[1h]))")).isEqualTo(1);
    assertThat(run.at(180, "min(time() - process_start_time_seconds)")).isLessThan(121);
    assertThat(run.over(0, 180, RATE)).allMatch(rate -> rate < 24);
  }

  @Test
  void aStepOfTheClockIsNotARestart() {
    HistoryFixture run =
        HistoryFixture.run(
            API
                + HISTORY
                + "timeline: [{ at: 1m, fault: chaos time jump --nodes api-1 --by +5m }]");

    assertThat(run.at(180, "min(time() - process_start_time_seconds)")).isGreaterThan(2.9 * DAY);
  }

  @Test
  void aJobSucceedsAtEachIntervalAndACertificateKeepsItsExpiry() {
    HistoryFixture run =
        HistoryFixture.run(
            """
            name: jobs
            duration: 3m
            start: 2026-01-01T11:59:00Z
            history: 3d
            topology:
              nodes: [{ role: service, service: edge }, { role: service, service: api }, { role: client }]
            services:
              graph:
                - name: edge
                  ingress: { host: a.example, certificateExpiresIn: 60d, routes: [{ path: /, to: api }] }
                - { name: api, jobs: [{ name: export, every: 6h, work: 20s }] }
            workloads:
              - { name: web, target: services, open: { rate: 1/s, daily: { peak: "18:00", trough: 30% } } }
            """);
    String age = "(time() - job_last_success_timestamp_seconds)";

    assertThat(run.at(0, "max_over_time(" + age + "[2d:1m])")).isCloseTo(6 * 3600, within(60.0));
    assertThat(run.at(0, "min_over_time(" + age + "[2d:1m])")).isBetween(0.0, 60.0);
    assertThat(run.at(180, age)).isCloseTo(100, within(1.0));
    assertThat(run.at(180, "sum(increase(job_runs_total[25h]))")).isCloseTo(5, within(0.1));
    assertThat(run.at(180, "changes({__name__=~\".*ssl_expire.*\"}[2d])")).isZero();
  }

  @Test
  void aRareErrorOfThePastIsNotMissingAtTheStart() {
    HistoryFixture run = HistoryFixture.run(API.replace("work: 7ms", "errors: 0.1%") + HISTORY);
    String errors = REQUESTS + "{http_response_status_code=~\"5..\"}";

    assertThat(run.over(-60, 180, "count(" + errors + ")")).hasSize(49).containsOnly(2.0);
    assertThat(run.at(180, "sum(resets(" + errors + "[1h]))")).isZero();
    assertThat(run.at(180, "sum(rate(" + errors + "[1d])) / 20")).isBetween(0.0005, 0.0015);
  }

  @Test
  void historyFollowsTheDailyCurve() {
    String daily = "rate: 20/s, daily: { peak: \"18:00\", trough: 30% }";
    HistoryFixture run = HistoryFixture.run(API.replace("rate: 20/s", daily) + HISTORY);
    Workload.Arrival.Open load =
        (Workload.Arrival.Open) run.monitoring().scenario().workloads().get(0).arrival();

    for (long seconds = 0; seconds > -2 * DAY; seconds -= 3 * 3600) {
      double expected =
          20 * load.dailyFactor(run.monitoring().millisAt(0) + (seconds - 900) * 1000);
      assertThat(run.at(seconds, RATE.replace("1m", "30m")))
          .isCloseTo(expected, withinPercentage(6));
    }
  }

  @Test
  void itChangesNeitherTheTraceNorTheExportedSamples() {
    HistoryFixture plain = HistoryFixture.run(API, "record: one, expr: 'vector(1)'");
    String expecting =
        API + HISTORY + "expect: [{ metric: 'min(up offset 1d)', comparator: equal, value: 1 }]";

    Report report = new Simulation().run(HistoryFixture.request(expecting), RunListener.NONE);

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(report.traceHash())
        .isEqualTo(plain.report().traceHash())
        .isEqualTo(HEALTHY.report().traceHash());
    assertThat(
            HEALTHY
                .monitoring()
                .series()
                .withoutHistory()
                .select(List.of(), 0, HEALTHY.monitoring().millisAt(0) - 1))
        .isEmpty();
  }

  @Test
  void theMemoryEstimateIncludesIt() {
    List<Long> bytes = new ArrayList<>();
    for (String scenario : List.of(API, API + HISTORY)) {
      RunRequest request = HistoryFixture.request(scenario);
      try (Run run = Run.begin(request, new Monitoring(request, List.of()))) {
        bytes.add(run.estimatedBytes());
      }
    }

    assertThat(bytes.get(1) - bytes.get(0)).isGreaterThan(300_000);
  }

  @Test
  void itSaysWhenTheHealthyRunHasNoSteadyState() {
    String growing =
        API.replace("work: 7ms", "work: 110ms, concurrency: 1, queue: 100000")
            .replace("start: 5s", "requests: { timeout: 10m }");

    assertThat(Calibration.warningsOf(HistoryFixture.request(API + HISTORY))).isEmpty();
    assertThat(Calibration.warningsOf(HistoryFixture.request(growing + HISTORY)))
        .singleElement()
        .asString()
        .contains("even without faults", "keeps changing");
  }

  @Test
  void itSaysWhenAWorkloadStartsTooLateToHaveAPast() {
    assertThat(Calibration.warningsOf(HistoryFixture.request(API.replace("5s", "1m") + HISTORY)))
        .containsExactly("workload web has no history, because it starts after 30s");
  }
}
