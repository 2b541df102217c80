package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.OpenMetricsReader;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.ruletest.RuleTestWriter;
import dev.skew.observe.ruletest.ScrapedRun;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares Skew with a real Prometheus 2 on the same dump, with instant and range queries: every
 * expression of the built-in rules, and generated queries of every kind.
 */
class PrometheusIT {

  private static final int QUERY_COUNT = 200;
  private static final long STEP_MILLIS = 7_100;

  private final PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V2));
  private final List<String> differences = new ArrayList<>();
  private int nonEmptyResults;

  @TempDir Path directory = Path.of("");

  /** The scenarios, and how many seconds of each to run. */
  static Stream<Arguments> runs() {
    return Stream.of(
            Arguments.of("truth-crisis", 50L),
            Arguments.of("retry-storm", 105L),
            Arguments.of("replica-lag-injection", 150L))
        .limit(Soak.ENABLED ? 3 : 1);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void prometheusReturnsTheSameResults(String scenario, long seconds)
      throws IOException, InterruptedException, ScenarioException, OpenMetricsException {
    RealTools.require("promtool", "prometheus");
    Path dump = directory.resolve("run.om");
    try (Writer out = Files.newBufferedWriter(dump)) {
      OpenMetricsDump.write(MonitoredRuns.of(scenario, seconds).series(), out);
    }
    TimeSeriesStore store = read(dump);
    RandomSource random = new Seed(1).fork("questions", scenario).random();
    Set<String> queries = builtInExpressions();
    queries.addAll(new QueryGenerator(store, random).generate(QUERY_COUNT));

    try (RealPrometheus prometheus = RealPrometheus.startOnDump(dump, directory)) {
      for (String query : queries) {
        compare(query, store, prometheus, random);
      }
    }

    assertThat(differences).isEmpty();
    assertThat(nonEmptyResults)
        .as("queries with a non-empty result")
        .isGreaterThan(QUERY_COUNT / 2);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void promtoolFindsTheSameAlerts(String scenario, long seconds)
      throws IOException, InterruptedException, ScenarioException {
    RealTools.require("promtool");
    ScrapedRun run = MonitoredRuns.of(scenario, seconds).scrapedRun(scenario);

    for (RulePack pack :
        Soak.ENABLED ? RulePack.values() : new RulePack[] {RulePack.TRUTH_HEALTH}) {
      Path tests = directory.resolve(pack + "-tests.yml");
      try (Writer out = Files.newBufferedWriter(tests)) {
        Path rules = Checkout.path("scenarios/rules", pack.fileName()).toAbsolutePath();
        RuleTestWriter.write(run, pack.groups(), List.of(rules.toString()), out);
      }

      RealTools.promtool("test", "rules", tests);
    }
  }

  /** Both read the same file, since OpenMetrics has no stale markers. */
  private static TimeSeriesStore read(Path dump) throws IOException, OpenMetricsException {
    try (BufferedReader in = Files.newBufferedReader(dump)) {
      return OpenMetricsReader.read(
          dump.toString(), in, new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS));
    }
  }

  private static Set<String> builtInExpressions() {
    Set<String> expressions = new LinkedHashSet<>();
    for (RulePack pack : RulePack.values()) {
      for (RuleGroup group : pack.groups()) {
        for (Rule rule : group.rules()) {
          addParts(rule.expression(), expressions);
        }
      }
    }
    return expressions;
  }

  /** Adds subexpressions too, because an alert that does not fire returns nothing to compare. */
  private static void addParts(Expr expression, Set<String> into) {
    if (PromqlEngine.typeOf(expression) == ValueType.VECTOR) {
      into.add(PromqlEngine.format(expression));
    }
    expression.children().forEach(each -> addParts(each, into));
  }

  private void compare(
      String query, TimeSeriesStore store, RealPrometheus prometheus, RandomSource random)
      throws IOException, InterruptedException {
    long start = store.oldestMillis().orElseThrow();
    long end = store.newestMillis().orElseThrow();
    long at = start + random.nextLong(end - start);
    ComparableResult instant =
        ComparableResult.ofSkew(() -> engine.instant(engine.parse(query), store, at));
    ComparableResult range =
        ComparableResult.ofSkew(
            () -> engine.range(engine.parse(query), store, start, end, STEP_MILLIS));
    recordIfDifferent(
        query + " at " + at, instant, ComparableResult.ofPrometheus(prometheus.instant(query, at)));
    recordIfDifferent(
        query,
        range,
        ComparableResult.ofPrometheus(prometheus.range(query, start, end, STEP_MILLIS)));
    nonEmptyResults += range.points().isEmpty() ? 0 : 1;
  }

  private void recordIfDifferent(String query, ComparableResult ours, ComparableResult theirs) {
    if (!ours.agreesWith(theirs)) {
      differences.add("%s%n  ours:   %s%n  theirs: %s".formatted(query, ours, theirs));
    }
  }
}
