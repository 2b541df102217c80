package dev.skew.observe.ruletest;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleEngine;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleOutputOverlay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a run as a file for {@code promtool test rules}, with the series that its rules read and
 * the resulting alerts.
 *
 * <p>The test aligns all scrapes and evaluations, so an expected alert may be one interval earlier
 * or later than in the run. Checks on which Prometheus 2 and 3 disagree are omitted.
 */
public final class RuleTestWriter {

  private final ScrapedRun run;
  private final List<RuleGroup> groups;
  private final long intervalMillis;
  private final ScriptStore store = new ScriptStore();
  private final Map<Labels, String> values = new TreeMap<>();
  private final Set<Labels> selectedSeries = new TreeSet<>();
  private final StringBuilder alertTests = new StringBuilder();
  private final StringBuilder expressionTests = new StringBuilder();

  private RuleTestWriter(ScrapedRun run, List<RuleGroup> groups) {
    this.run = run;
    this.intervalMillis =
        groups.stream().mapToLong(RuleGroup::intervalMillis).min().orElse(run.scrapeMillis());
    this.groups = groups.stream().map(group -> group.every(intervalMillis)).toList();
  }

  /**
   * Writes a complete test file.
   *
   * @param groups the groups, at least one
   * @param ruleFiles their paths, relative to the test file
   */
  public static void write(
      ScrapedRun run, List<RuleGroup> groups, List<String> ruleFiles, Appendable out)
      throws IOException {
    RuleTestWriter writer = new RuleTestWriter(run, groups);
    writer.load();
    writer.evaluate();
    writer.writeTo(out, ruleFiles);
  }

  /** Loads the series from the test notation, so the rules see the same values as promtool. */
  private void load() {
    Set<String> written = new TreeSet<>(Set.of("ALERTS", "ALERTS_FOR_STATE"));
    rules().filter(Rule.Recording.class::isInstance).forEach(rule -> written.add(rule.name()));
    TestSeries notation = new TestSeries(run);
    for (Series each : run.series().select(List.of(), run.startMillis(), run.endMillis())) {
      if (!written.contains(each.labels().metric())) {
        String text = notation.values(each);
        store.load(each.labels().toString(), text, notation.intervalMillis(), Mode.V3);
        values.put(each.labels(), text);
      }
    }
  }

  private Stream<Rule> rules() {
    return groups.stream().flatMap(group -> group.rules().stream());
  }

  private void evaluate() {
    List<RuleEngine> versions = Stream.of(Mode.V2, Mode.V3).map(this::engine).toList();
    long lastMillis = (run.endMillis() - run.startMillis()) / intervalMillis * intervalMillis;
    for (long at = 0; at <= lastMillis; at += intervalMillis) {
      Set<String> changed = new TreeSet<>();
      for (RuleEngine each : versions) {
        each.evaluate(at).forEach(transition -> changed.add(transition.alertName()));
      }
      if (at == lastMillis) {
        rules().filter(Rule.Alerting.class::isInstance).forEach(rule -> changed.add(rule.name()));
      }
      for (String alert : changed) {
        expect(alert, at, versions);
      }
    }
  }

  private RuleEngine engine(Mode mode) {
    RuleOutputOverlay series = new RuleOutputOverlay(this::select);
    PromqlOptions options = PromqlOptions.of(mode).withSubqueryStep(intervalMillis);
    return new RuleEngine(groups, RuleSetup.of(new PromqlEngine(options), series, series), 0);
  }

  /** Tracks the selected series, because only those are written to the file. */
  private List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> selected = store.select(matchers, fromMillis, toMillis);
    selected.forEach(each -> selectedSeries.add(each.labels()));
    return selected;
  }

  private void expect(String alert, long atMillis, List<RuleEngine> versions) {
    List<AlertExpectation> expectations =
        versions.stream()
            .map(each -> AlertExpectation.of(alert, atMillis, each.statuses()))
            .toList();
    String disagreement =
        "  # %s at %s is omitted: Prometheus 2 and 3 give different results.\n"
            .formatted(alert, Durations.format(atMillis));
    alertTests.append(
        agreed(expectations.stream().map(AlertExpectation::asAlertTest), disagreement));
    expressionTests.append(
        agreed(expectations.stream().map(AlertExpectation::asExpressionTest), disagreement));
  }

  private static String agreed(Stream<String> versions, String fallback) {
    return versions.reduce((one, other) -> one.equals(other) ? one : fallback).orElse(fallback);
  }

  private void writeTo(Appendable out, List<String> ruleFiles) throws IOException {
    out.append(YamlText.comment(run.title() + ", for promtool test rules."));
    out.append("# Every target is scraped midway between two evaluations.\n");
    out.append("rule_files: ").append(texts(ruleFiles)).append('\n');
    out.append("evaluation_interval: ").append(Durations.format(intervalMillis)).append('\n');
    out.append("group_eval_order: ");
    out.append(texts(groups.stream().map(RuleGroup::name).distinct().toList())).append('\n');
    out.append("tests:\n- interval: ");
    out.append(Durations.format(new TestSeries(run).intervalMillis())).append('\n');
    out.append("  input_series:").append(selectedSeries.isEmpty() ? " []\n" : "\n");
    for (Labels each : selectedSeries) {
      out.append("  - series: ").append(YamlText.quoted(each.toString())).append('\n');
      out.append("    values: ")
          .append(YamlText.quoted(String.valueOf(values.get(each))))
          .append('\n');
    }
    out.append("  alert_rule_test:\n").append(alertTests);
    out.append("  promql_expr_test:\n").append(expressionTests);
  }

  private static String texts(List<String> texts) {
    return texts.stream().map(YamlText::quoted).collect(Collectors.joining(", ", "[", "]"));
  }
}
