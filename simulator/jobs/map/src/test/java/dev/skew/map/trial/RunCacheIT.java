package dev.skew.map.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.Evidence;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.monitor.RunTelemetry;
import dev.skew.rehearse.monitor.SystemSeries;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.Plans;
import dev.skew.runs.job.MemoryCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RunCacheIT {
  private static final String SCENARIO =
      """
      name: small
      duration: 3m
      topology: { nodes: [{ role: etcd, count: 1 }, { role: client }] }
      workloads: [{ name: config, target: consensus, open: { rate: 1/s }, mix: { write: 100 } }]
      timeline: [{ at: 30s, for: 1m, fault: chaos node crash --nodes 1 }]
      """;

  private static final String DOWN = "{alert: Down, expr: up < 1}";

  private final MemoryCache cache = new MemoryCache();
  private final Map<String, byte[]> entries = cache.entries;
  private int simulated;

  @Test
  void thePathOfAProfileIsNoPartOfAKey() throws BadFileException {
    String text = "scrape_interval: 20s\n";
    Optional<String> key = RunKey.of(MonitoringProfile.read("profile.yml", text));

    assertThat(key)
        .isPresent()
        .isEqualTo(RunKey.of(MonitoringProfile.read("/srv/shop/profile.yml", text)))
        .isNotEqualTo(RunKey.of(MonitoringProfile.read("profile.yml", text.replace("20", "30"))));
  }

  @Test
  void aStoredRunHasTheSameOutcome() {
    TrialOutcome cold = run(trial(SCENARIO, 1), DOWN);
    TrialOutcome warm = run(trial(SCENARIO, 1), DOWN);

    assertThat(simulated).isEqualTo(1);
    assertThat(cold.results().get(0).rules().get(0).alarms()).isNotEmpty();
    assertThat(warm.results()).isEqualTo(cold.results());
    assertThat(warm.faultWindows()).isEqualTo(cold.faultWindows()).hasSize(1);
    assertThat(warm.requests().between(40_000, 190_000))
        .isEqualTo(cold.requests().between(40_000, 190_000))
        .matches(count -> count.failed() > 0 && count.total() > count.failed());
  }

  @Test
  void anEditEvaluatesOnlyTheAlertsThatDependOnIt() {
    TuningTrial trial = trial(SCENARIO, 1);
    String reader = "{alert: Reader, expr: r < 1, annotations: {value: '{{ $value }}'}}";
    run(trial, "{record: r, expr: etcd_server_has_leader}", reader, DOWN);
    CacheEntry entry = CacheEntry.read(entries.values().iterator().next());
    String[] edited = {"{record: r, expr: etcd_server_has_leader - 1}", reader, DOWN};
    RuleEvaluator evaluator = evaluator(edited);
    RunTelemetry stored = entry.run(trial, evaluator::reads).orElseThrow().telemetry();

    Set<String> read = new HashSet<>();
    UnaryOperator<SeriesSource> noting =
        source ->
            (matchers, from, to) -> {
              List<Series> found = source.select(matchers, from, to);
              found.forEach(each -> read.add(each.labels().metric()));
              return found;
            };
    long start = stored.startMillis();
    RunSeries series =
        runSeries(
            stored.hindsight(evaluator.ruleSet().groups(), noting),
            stored.series(),
            Map.of(),
            new TimeRange(start, start + 180_000));
    TrialOutcome.RuleSetResult result =
        evaluator.evaluate(rule -> false, view -> series, entry.behaviors());

    assertThat(read).containsExactly("etcd_server_has_leader");
    entries.clear();
    assertThat(run(trial, edited).results()).containsExactly(result);
  }

  @Test
  void oneStoredListOfSeriesServesAllRules() {
    Scenario system = AlertCases.parse(SCENARIO);

    for (String metric : List.of("etcd_server_has_leader", "node_load1")) {
      assertThat(new CachedSeriesLists(cache).byTarget(system, metric::equals))
          .containsExactlyEntriesOf(SystemSeries.byTarget(system, metric::equals));
    }
    assertThat(entries).hasSize(1);
  }

  @Test
  void everyInputOfARunIsInItsKey() {
    TuningTrial base = trial(SCENARIO, 1);
    List<TuningTrial> trials =
        List.of(
            base,
            trial(SCENARIO, 2),
            trial(SCENARIO.replace("for: 1m", "for: 61s"), 1),
            trial(SCENARIO.replace("1/s", "2/s"), 1),
            base.withDuration(Duration.ofMinutes(2)),
            base.withProfile(MonitoringProfile.builtIn("kube-prometheus").orElseThrow()),
            missing(base, 0),
            missing(base, 1));

    trials.forEach(each -> run(each, DOWN));

    assertThat(entries).hasSameSizeAs(trials);
  }

  @Test
  void everyPresetAndRelabelingHasAKey() throws BadFileException {
    List<String> profiles =
        new ArrayList<>(MetricPresets.NAMES.stream().map("metrics: [%s]"::formatted).toList());
    for (String regex : List.of("go_.*", "node_.*")) {
      profiles.add(
          "metric_relabel_configs: [{source_labels: [__name__], regex: '%s', action: drop}]"
              .formatted(regex));
    }
    Set<String> keys = new HashSet<>();
    for (String each : profiles) {
      Optional<String> key =
          RunKey.of(
              trial(SCENARIO, 1).withProfile(MonitoringProfile.read("p.yml", each)).request());
      assertThat(key).as(each).isPresent();
      keys.add(key.orElseThrow());
    }

    assertThat(keys).hasSameSizeAs(profiles);
  }

  @Test
  void everyBuiltInSystemHasAKey() {
    for (PlannedSystem system : Plans.ALL) {
      Scenario scenario =
          PlannedScenario.of(system, Model.DEFAULT, 4, PlanTiming.of(List.of()), Map.of()).read();
      assertThat(RunKey.of(scenario)).as(system.label()).isPresent();
    }
  }

  @Test
  void anInputThatCannotBeSpelledOutHasNoKey() {
    List<Object> cycle = new ArrayList<>();
    cycle.add(List.of(cycle));

    assertThat(RunKey.of((Supplier<String>) () -> "")).isEmpty();
    assertThat(RunKey.of(cycle)).isEmpty();
    assertThat(RunKey.of(new Object())).isEmpty();
    assertThat(RunKey.of(List.of("a", "b"))).isPresent().isNotEqualTo(RunKey.of(List.of("ab")));
  }

  @Test
  void aRunIsRepeatedOnlyForAFurtherMetricThatItExports() {
    run(trial(SCENARIO, 1), DOWN);

    run(trial(SCENARIO, 1), DOWN, "{alert: Lag, expr: mysql_slave_lag_seconds > 5}");
    assertThat(simulated).isEqualTo(1);

    TrialOutcome outcome =
        run(trial(SCENARIO, 1), DOWN, "{alert: Led, expr: etcd_server_has_leader == 1}");
    assertThat(simulated).isEqualTo(2);
    assertThat(outcome.results().get(0).rules().get(1).alarms()).hasSize(2);
  }

  @Test
  void aRunIsRepeatedOnlyForHistoryThatNoRuleHasRead() {
    TuningTrial trial = trial(SCENARIO + "history: 1d", 1);
    String rule = "{alert: Rare, expr: 'avg_over_time(up[%s]) < %s'}";
    run(trial, rule.formatted("1h", "0.9"));

    TrialOutcome warm = run(trial, rule.formatted("1h", "0.999"));
    assertThat(simulated).isEqualTo(1);
    TrialOutcome longer = run(trial, rule.formatted("2h", "0.999"));
    assertThat(simulated).isEqualTo(2);

    entries.clear();
    assertThat(run(trial, rule.formatted("1h", "0.999")).results()).isEqualTo(warm.results());
    entries.clear();
    assertThat(run(trial, rule.formatted("2h", "0.999")).results()).isEqualTo(longer.results());
  }

  @Test
  void recordingRulesHaveTheirHistoryInAStoredRun() {
    TuningTrial trial = trial(SCENARIO + "history: 1h", 1);
    String[] rules = {
      "{record: r, expr: 'sum(rate(node_cpu_seconds_total[5m]))'}",
      "{alert: Filled, expr: 'count_over_time(r[30m]) > 100'}"
    };

    TrialOutcome cold = run(trial, rules);
    TrialOutcome warm = run(trial, rules);

    assertThat(simulated).isEqualTo(1);
    assertThat(warm.results()).isEqualTo(cold.results());
    Monitoring live = trial.monitoring();
    new Simulation().run(trial.request(), live);
    RuleEvaluator evaluator = evaluator(rules);
    RunSeries direct =
        runSeries(
            live.hindsight(evaluator.ruleSet().groups()),
            RunCoverage.series(live),
            RunCoverage.scrapeMillisByJob(trial.scenario()),
            new TimeRange(live.millisAt(0), live.millisAt(0) + warm.durationMillis()));
    assertThat(warm.results())
        .containsExactly(evaluator.evaluate(rule -> false, view -> direct, new KnownBehaviors()));
    assertThat(warm.results().get(0).rules().get(0).alarms()).isNotEmpty();
  }

  @Test
  void theWarningsAboutHistoryAreStored() {
    TuningTrial trial =
        trial(SCENARIO.replace("name: config,", "name: config, start: 1m,") + "history: 1h", 1);
    TrialRunner runner =
        new TrialRunner(RunSources.of(new Simulation(), cache), List.of(), (rule, each) -> false);

    List<String> cold = runner.historyWarnings(trial);

    assertThat(cold).contains("workload config has no history, because it starts after 30s");
    assertThat(entries).hasSize(1);
    assertThat(runner.historyWarnings(trial)).isEqualTo(cold);
  }

  @Test
  void aStoredRoutineRunKeepsItsMissedScrape() {
    TuningTrial trial = missing(trial(SCENARIO, 1), 0);

    TrialOutcome cold = run(trial, DOWN);
    TrialOutcome warm = run(trial, DOWN);

    assertThat(simulated).isEqualTo(1);
    assertThat(warm.results()).isEqualTo(cold.results());
    assertThat(warm.results().get(0).rules().get(0).alarms()).isNotEmpty();
  }

  @Test
  void aKeyHasTheOrderOfAMapOnlyIfItIsDefined() {
    Map<String, Integer> ascending = new TreeMap<>(Map.of("a", 1, "b", 2));
    Map<String, Integer> descending = new TreeMap<>(ascending).descendingMap();

    assertThat(RunKey.of(ascending)).isNotEqualTo(RunKey.of(descending));
    assertThat(RunKey.of(Map.copyOf(descending))).isEqualTo(RunKey.of(ascending));
  }

  @Test
  void storedTelemetryHasTheSamplesAndTargetsOfTheRun() {
    TuningTrial trial = trial(SCENARIO + "history: 10m", 1);
    Monitoring live = trial.monitoring();
    RunTelemetry.Recorder recorder = new RunTelemetry.Recorder(trial.request(), live, name -> true);
    new Simulation().run(trial.request(), live);
    RunTelemetry recorded = recorder.finish(0, RunTelemetry.Continuation.NONE);
    List<Object> expected = samplesOf(live.hindsight());

    assertThat(samplesOf(recorded.hindsight(List.of(), each -> each))).isEqualTo(expected);
    Packed.Out out = new Packed.Out();
    recorded.write(out);
    RunTelemetry stored =
        RunTelemetry.read(new Packed.In(out.toBytes()), trial.request(), name -> true)
            .orElseThrow();

    assertThat(expected).contains(Double.doubleToRawLongBits(Samples.STALE));
    assertThat(samplesOf(stored.hindsight(List.of(), each -> each))).isEqualTo(expected);
    assertThat(stored.isComplete()).isTrue();
    assertThat(stored.series()).isEqualTo(RunCoverage.series(live));
    assertThat(stored.series().stream().map(stored::targetOf).toList())
        .isEqualTo(stored.series().stream().map(live::targetOf).toList());
  }

  @Test
  void anAlertThatIsTheSameInTwoVersionsIsEvaluatedOnce() {
    String[] before = {
      "{record: a, expr: up}",
      "{record: b, expr: up}",
      "{alert: Same, expr: a < 1}",
      "{alert: OtherInput, expr: b < 1}",
      "{alert: OtherFor, expr: up < 1, for: 15s}",
      "{alert: Read, expr: up == 0}",
      "{alert: Reader, expr: 'ALERTS{alertname=\"Read\"}'}"
    };
    String[] after = before.clone();
    after[1] = "{record: b, expr: up + 1}";
    after[4] = "{alert: OtherFor, expr: up < 1, for: 30s}";
    RuleEvaluator old = Evaluators.of(AlertCases.ruleSet(before), false, rule -> Optional.empty());

    TrialOutcome both = run(trial(SCENARIO, 1), List.of(evaluator(after), old));
    TrialOutcome alone = run(trial(SCENARIO, 1), List.of(old));

    assertThat(both.results().get(1)).isEqualTo(alone.results().get(0));
    List<Observation> tuned = both.results().get(0).rules();
    List<Observation> earlier = both.results().get(1).rules();
    assertThat(earlier.get(0).proximity()).isSameAs(tuned.get(0).proximity());
    for (int i = 1; i < tuned.size(); i++) {
      assertThat(earlier.get(i).proximity()).isNotSameAs(tuned.get(i).proximity());
    }
  }

  private static List<Object> samplesOf(RuleSetup setup) {
    List<Object> all = new ArrayList<>();
    for (Series each : setup.source().select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      Samples samples = new Samples();
      each.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
      all.addAll(List.of(each.labels(), samples.pastSize(), samples.risingSize()));
      for (int i = 0; i < samples.size(); i++) {
        all.addAll(List.of(samples.millisAt(i), Double.doubleToRawLongBits(samples.valueAt(i))));
      }
    }
    return all;
  }

  private static TuningTrial trial(String scenario, long seed) {
    return Experiment.byClass(AlertCases.parse(scenario)).trials(seed, seed, false).get(0);
  }

  private static TuningTrial missing(TuningTrial base, int index) {
    String node = base.scenario().topology().nodes().get(index).id().name();
    TuningTrial.Event event = new TuningTrial.Event("missed", 1, 20_000, List.of(node));
    return new TuningTrial(
        base.scenario().withTimeline(List.of()), 1, false, Optional.empty(), Optional.of(event));
  }

  private static RuleEvaluator evaluator(String... rules) {
    return Evaluators.of(AlertCases.ruleSet(rules), true, rule -> Optional.empty());
  }

  private TrialOutcome run(TuningTrial trial, String... rules) {
    return run(trial, List.of(evaluator(rules)));
  }

  private TrialOutcome run(TuningTrial trial, List<RuleEvaluator> evaluators) {
    SimulationRunner counting =
        (request, listener) -> {
          simulated++;
          return new Simulation().run(request, listener);
        };
    return new TrialRunner(RunSources.of(counting, cache), evaluators, (rule, each) -> false)
        .run(trial);
  }

  private static RunSeries runSeries(
      RuleSetup setup, List<Labels> series, Map<String, Long> scrapes, TimeRange range) {
    return new RunSeries(
        setup,
        series,
        scrapes,
        new Evidence(setup.source(), range, Episodes.NONE),
        range.toMillis(),
        List.of(),
        /* hasDuplicates= */ false);
  }
}
