package dev.skew.history.ruletest;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.RuleEngine;
import dev.skew.observe.alert.RuleOutputOverlay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.alert.SampleAppender;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.template.TemplateFacts;
import dev.skew.observe.time.TimeRange;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What promtool of one major version computes from the input of a test. It evaluates every rule of
 * the files at one interval, and fails if any of them does.
 *
 * @param series the input and the output of the rules
 * @param statuses the statuses, at each checked time, of the rules that have the name of the tested
 *     one
 */
record PromtoolRun(
    PromqlEngine engine, SeriesSource series, NavigableMap<Long, List<RuleStatus>> statuses) {
  /** The most evaluations of single rules. More would slow down the team's build. */
  private static final long MAX_EVALUATIONS = 500_000;

  static PromtoolRun of(
      Mode mode, TestedRule rule, InputSeries input, TimeRange checked, Labels externalLabels)
      throws NoTestException {
    requireQuick(rule, checked.toMillis());
    long interval = rule.intervalMillis();
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(mode).withSubqueryStep(interval));
    RuleOutputOverlay series = new RuleOutputOverlay(input.load());
    SortedSet<String> overwritten = new TreeSet<>();
    SampleAppender sink =
        (labels, atMillis, value) -> {
          if (input.items().containsKey(labels)) {
            overwritten.add(labels.metric());
          }
          series.append(labels, atMillis, value);
        };
    RuleEngine rules =
        new RuleEngine(
            rule.groups().stream().map(group -> group.every(interval)).toList(),
            new RuleSetup(
                engine, series, sink, Phases.NONE, new TemplateFacts.Server(externalLabels, "")),
            0);

    NavigableMap<Long, List<RuleStatus>> statuses = new TreeMap<>();
    for (long at = 0; at <= checked.toMillis(); at += interval) {
      rules.evaluate(at);
      List<RuleStatus> all = rules.statuses();
      requireNoError(all);
      if (at >= checked.fromMillis()) {
        statuses.put(
            at,
            all.stream().filter(each -> each.rule().name().equals(rule.alert().name())).toList());
      }
    }
    if (!overwritten.isEmpty()) {
      throw new NoTestException(
          "a rule would overwrite the recorded samples of " + overwritten.first());
    }
    return new PromtoolRun(engine, series, statuses);
  }

  private static void requireQuick(TestedRule rule, long lastMillis) throws NoTestException {
    long count = rule.groups().stream().mapToLong(group -> group.rules().size()).sum();
    if (lastMillis / rule.intervalMillis() * count > MAX_EVALUATIONS) {
      throw new NoTestException(
          "promtool would evaluate %d rules over %s; tune this rule in a smaller file"
              .formatted(count, Durations.format(lastMillis)));
    }
  }

  private static void requireNoError(List<RuleStatus> statuses) throws NoTestException {
    for (RuleStatus each : statuses) {
      if (!each.error().isEmpty()) {
        throw new NoTestException(
            "promtool would stop at %s, which fails on these series: %s"
                .formatted(each.rule().name(), each.error()));
      }
    }
  }

  List<RuleStatus> at(long atMillis) {
    return Objects.requireNonNull(statuses.get(atMillis));
  }

  /** The labels of the firing alerts that include the given ones. */
  List<Labels> firing(long atMillis, Labels wanted) {
    return at(atMillis).stream()
        .flatMap(status -> status.alerts().stream())
        .filter(alert -> alert.state() == AlertState.FIRING)
        .map(RuleStatus.Alert::labels)
        .filter(labels -> labels.keeping(wanted.names()).equals(wanted))
        .toList();
  }

  /** The first checked time at which such an alert fires. */
  Optional<Long> firstFiring(Labels wanted) {
    return statuses.keySet().stream().filter(at -> !firing(at, wanted).isEmpty()).findFirst();
  }
}
