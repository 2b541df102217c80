package dev.skew.observe.ruletest;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.RuleEngine;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleOutputOverlay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.ruletest.RuleTest.AlertCheck;
import dev.skew.observe.ruletest.RuleTest.ExpressionCheck;
import dev.skew.observe.ruletest.RuleTest.FiringAlert;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs tests as promtool does: all groups are evaluated at one interval from the epoch, and an
 * alert check sees the last evaluation at or before its time.
 */
final class RuleTestRunner {

  private final RuleTestFile file;
  private final List<RuleGroup> groups;
  private final List<SkippedRule> skipped;
  private final PromqlEngine engine;
  private final List<Problem> failures = new ArrayList<>();
  private int checks;

  RuleTestRunner(RuleTestFile file, List<RuleGroup> groups, List<SkippedRule> skipped) {
    this.skipped = skipped;
    this.file = file;
    this.groups =
        groups.stream()
            .map(group -> group.every(file.intervalMillis()))
            .sorted(Comparator.comparingInt(group -> rank(group.name())))
            .toList();
    this.engine =
        new PromqlEngine(PromqlOptions.of(file.mode()).withSubqueryStep(file.intervalMillis()));
  }

  /** Groups that the order does not name come first, as they do with promtool. */
  private int rank(String group) {
    return Math.max(0, file.groupOrder().indexOf(group));
  }

  RuleTestReport run() {
    file.tests().forEach(this::run);
    return new RuleTestReport(checks, failures);
  }

  private void run(RuleTest test) {
    RuleOutputOverlay series = new RuleOutputOverlay(test.input());
    RuleSetup setup = new RuleSetup(engine, series, series, Phases.NONE, test.server());
    RuleEngine rules = new RuleEngine(groups, setup, 0);
    List<AlertCheck> alerts = new ArrayList<>(test.alerts());
    alerts.sort(Comparator.comparingLong(AlertCheck::atMillis));
    int next = 0;
    for (long at = 0; at <= test.endMillis(); at += file.intervalMillis()) {
      rules.evaluate(at);
      List<RuleStatus> statuses = rules.statuses();
      if (hasFailed(test, statuses, at)) {
        return;
      }
      while (next < alerts.size() && alerts.get(next).atMillis() < at + file.intervalMillis()) {
        check(test, alerts.get(next++), statuses);
      }
    }
    test.expressions().forEach(each -> check(test, each, series));
  }

  /** A rule error ends the test, because later results would be meaningless. */
  private boolean hasFailed(RuleTest test, List<RuleStatus> statuses, long atMillis) {
    for (RuleStatus each : statuses) {
      if (!each.error().isEmpty()) {
        String message =
            "%s at %s: %s".formatted(each.rule().name(), Durations.format(atMillis), each.error());
        fail(test, test.source(), message);
        return true;
      }
    }
    return false;
  }

  private void check(RuleTest test, AlertCheck check, List<RuleStatus> statuses) {
    checks++;
    for (SkippedRule rule : skipped) {
      if (rule.name().equals(check.alert())) {
        fail(test, check.source(), rule.name() + " cannot be tested: " + rule.reason());
        return;
      }
    }
    List<String> actual = new ArrayList<>();
    for (RuleStatus status : statuses) {
      for (RuleStatus.Alert each : status.alerts()) {
        if (each.state() == AlertState.FIRING && status.rule().name().equals(check.alert())) {
          actual.add(new FiringAlert(each.labels(), each.annotations()).toString());
        }
      }
    }
    List<String> expected = check.expected().stream().map(FiringAlert::toString).sorted().toList();
    actual.sort(null);
    if (!expected.equals(actual)) {
      String message =
          "%s at %s: expected %s, got %s"
              .formatted(check.alert(), Durations.format(check.atMillis()), expected, actual);
      fail(test, check.source(), message);
    }
  }

  private void check(RuleTest test, ExpressionCheck check, RuleOutputOverlay series) {
    checks++;
    String at = " at " + Durations.format(check.atMillis());
    String expression = PromqlEngine.format(check.expression());
    try {
      Map<Labels, Double> actual =
          samples(engine.instant(check.expression(), series, check.atMillis()));
      if (!areEqual(check.expected(), actual)) {
        String message =
            "%s: expected %s, got %s".formatted(expression + at, check.expected(), actual);
        fail(test, check.source(), message);
      }
    } catch (PromqlException e) {
      fail(test, check.source(), expression + at + ": " + e.getMessage());
    }
  }

  private static Map<Labels, Double> samples(PromqlResult result) {
    Map<Labels, Double> samples = new TreeMap<>();
    if (result instanceof PromqlResult.Vector vector) {
      for (Sample each : vector.samples()) {
        samples.put(each.labels(), each.value());
      }
    } else if (result instanceof PromqlResult.Scalar scalar) {
      samples.put(Labels.EMPTY, scalar.value());
    }
    return samples;
  }

  private boolean areEqual(Map<Labels, Double> expected, Map<Labels, Double> actual) {
    return expected.keySet().equals(actual.keySet())
        && expected.entrySet().stream()
            .allMatch(each -> areEqual(each.getValue(), actual.getOrDefault(each.getKey(), 0.0)));
  }

  private boolean areEqual(double expected, double actual) {
    return Double.compare(expected, actual) == 0
        || (file.isFuzzy() && Math.abs(expected - actual) <= Math.ulp(expected));
  }

  private void fail(RuleTest test, YamlValue where, String message) {
    failures.add(where.problem(0, test.name().isEmpty() ? message : test.name() + ": " + message));
  }
}
