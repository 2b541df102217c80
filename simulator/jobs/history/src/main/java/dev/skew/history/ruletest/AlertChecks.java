package dev.skew.history.ruletest;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.ruletest.AlertExpectation;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.observe.template.TemplateFacts;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Writes the checks of a test, so that they hold in promtool 2 and 3. */
final class AlertChecks {
  /** A relative change that exceeds any difference in rounding between versions and CPUs. */
  private static final double ROUNDING = 1e-12;

  /**
   * The last fields of a test.
   *
   * @param isExact whether both versions give the recorded result, with no tolerance
   */
  record Checks(String yaml, boolean isExact) {}

  private final TestedRule rule;
  private final Labels identity;
  private final List<PromtoolRun> versions;

  /** Whether the value comes from a function or an aggregation, whose last digits can vary. */
  private final boolean isComputed;

  AlertChecks(TestedRule rule, Labels series, List<PromtoolRun> versions) {
    this.rule = rule;
    this.identity = rule.identity(series);
    this.versions = versions;
    this.isComputed =
        AlertInputs.ofNamesakes(rule)
            .parts(Expr.class)
            .anyMatch(each -> each instanceof Expr.Call || each instanceof Expr.Aggregate);
  }

  /** One query covers every evaluation, so a rule that fires only briefly fails too. */
  Checks silentDuring(TimeRange range) throws NoTestException {
    if (fires(identity)) {
      throw new NoTestException("the alert fires on the resampled series");
    }
    Labels labels = fires(Labels.EMPTY) ? identity : Labels.EMPTY;
    // The window starts between two evaluations, where the versions agree on its content.
    String window = Durations.format(range.millis() + rule.intervalMillis() / 2);
    String query = "count_over_time(%s[%s])".formatted(selector(labels), window);
    return new Checks("  promql_expr_test:\n" + queryCheck(range.toMillis(), query, 0), true);
  }

  private boolean fires(Labels labels) {
    return versions.stream().anyMatch(each -> each.firstFiring(labels).isPresent());
  }

  /** Checks the first evaluation at which the alert fires, and the one before. */
  Checks firesAt(long recordedMillis) throws NoTestException {
    SortedSet<Long> starts = new TreeSet<>();
    for (PromtoolRun each : versions) {
      starts.add(
          each.firstFiring(identity)
              .filter(at -> Math.abs(at - recordedMillis) <= rule.intervalMillis())
              .orElseThrow(
                  () ->
                      new NoTestException(
                          "on the resampled series, the alert does not fire when it did")));
    }
    long before = starts.first() - rule.intervalMillis();
    long firing = starts.last();
    boolean isOnTime = starts.equals(Set.of(recordedMillis));
    String remark =
        isOnTime
            ? ""
            : "  # Resampling, or the version of promtool, moves the alert by one evaluation.\n";

    if (!hasStableText(before) || !hasStableText(firing)) {
      return new Checks(remark + labelChecks(before, firing), isOnTime);
    }
    List<String> texts =
        versions.stream()
            .map(each -> alertCheck(each, before) + alertCheck(each, firing))
            .distinct()
            .toList();
    return texts.size() == 1
        ? new Checks(remark + "  alert_rule_test:\n" + texts.get(0), isOnTime)
        : new Checks(remark + labelChecks(before, firing), /* isExact= */ false);
  }

  private String alertCheck(PromtoolRun run, long atMillis) {
    return AlertExpectation.of(rule.alert().name(), atMillis, run.at(atMillis)).asAlertTest();
  }

  /** An {@code alert_rule_test} compares all annotations, whereas a query sees none. */
  private String labelChecks(long beforeMillis, long firingMillis) throws NoTestException {
    List<Integer> counts =
        versions.stream()
            .map(each -> each.firing(firingMillis, identity).size())
            .distinct()
            .toList();
    if (counts.size() > 1) {
      throw new NoTestException("Prometheus 2 and 3 give different results");
    }
    String query = "count(%s)".formatted(selector(identity));
    return "  # Templates are not checked: their text depends on other series or the version of promtool.\n"
        + "  promql_expr_test:\n"
        + queryCheck(beforeMillis, query, 0)
        + queryCheck(firingMillis, query, counts.get(0));
  }

  private Labels selector(Labels labels) {
    return labels
        .with(Labels.NAME, "ALERTS")
        .with(AlertTransition.ALERT_NAME, rule.alert().name())
        .with("alertstate", AlertState.FIRING.label());
  }

  private static String queryCheck(long atMillis, String query, int count) {
    String samples = count == 0 ? "[]" : "[{labels: '{}', value: " + count + "}]";
    return "  - eval_time: %s\n    expr: %s\n    exp_samples: %s\n"
        .formatted(Durations.format(atMillis), YamlText.quoted(query), samples);
  }

  private boolean hasStableText(long atMillis) {
    return versions.stream()
        .flatMap(each -> each.at(atMillis).stream())
        .allMatch(this::hasStableText);
  }

  private boolean hasStableText(RuleStatus status) {
    List<AlertTemplate> templates = new ArrayList<>();
    if (status.rule() instanceof Rule.Alerting alerting) {
      templates.addAll(alerting.labels().values());
      templates.addAll(alerting.annotations().values());
    }
    return status.alerts().stream()
        .filter(alert -> alert.state() == AlertState.FIRING)
        .allMatch(alert -> templates.stream().allMatch(template -> isStable(template, alert)));
  }

  private boolean isStable(AlertTemplate template, RuleStatus.Alert alert) {
    if (template.asksForSeries()) {
      return false;
    }
    double error = isComputed ? ROUNDING : 0;
    return expand(template, alert, 1 - error).equals(expand(template, alert, 1 + error));
  }

  private static String expand(AlertTemplate template, RuleStatus.Alert alert, double factor) {
    TemplateFacts facts =
        new TemplateFacts(
            alert.labels(),
            alert.value() * factor,
            alert.activeAtMillis(),
            TemplateFacts.Server.NAMELESS);
    return template.expand(facts, query -> List.of());
  }
}
