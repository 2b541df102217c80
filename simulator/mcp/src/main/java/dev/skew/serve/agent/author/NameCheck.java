package dev.skew.serve.agent.author;

import static dev.skew.rehearse.tune.rule.ExpressionTraits.selectors;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepCondition;
import dev.skew.serve.prometheus.ExplainedQuery;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds unknown alerts and metrics in a scenario, which its reader cannot detect. */
final class NameCheck {
  private final Replay replay;
  private final Scenario scenario;
  private final Set<String> alerts = new LinkedHashSet<>();
  private final Set<String> expressions = new LinkedHashSet<>();

  NameCheck(Replay replay) {
    this.replay = replay;
    this.scenario = replay.run().scenario();
    scenario.story().conditions().forEach(this::add);
    scenario.story().steps().forEach(step -> step.expect().forEach(this::add));
    scenario.expect().forEach(this::add);
  }

  private void add(StepCondition condition) {
    if (condition instanceof StepCondition.Alert alert) {
      alerts.add(alert.name());
    } else if (condition instanceof StepCondition.Metric metric) {
      expressions.add(metric.expression());
    }
  }

  private void add(Expectation expectation) {
    if (expectation.probe() instanceof Probe.OfAlert alert) {
      alerts.add(alert.alert());
    } else if (expectation.probe() instanceof Probe.OfMetric metric) {
      expressions.add(metric.expression());
    }
  }

  /** The names that no rule and no exporter has. */
  List<String> beforeRun() {
    Set<String> defined = new TreeSet<>(Set.of("ALERTS", "ALERTS_FOR_STATE"));
    Stream.concat(replay.alerting().rules().stream(), scenario.builtInRules().stream())
        .forEach(group -> group.rules().forEach(rule -> defined.add(rule.name())));
    List<String> warnings = new ArrayList<>();
    alerts.stream()
        .filter(alert -> !defined.contains(alert))
        .forEach(alert -> AwaitedRules.unknownAlert(scenario, alert).ifPresent(warnings::add));
    if (!expressions.isEmpty()) {
      defined.addAll(ReferenceSeries.metrics(scenario.monitoring()));
    }
    PromqlEngine engine = new PromqlEngine(scenario.monitoring().promqlOptions());
    expressions.stream()
        .flatMap(each -> selectors(engine.parse(each)))
        .map(Expr.VectorSelector::metric)
        .filter(metric -> !metric.isEmpty() && !defined.contains(metric))
        .forEach(metric -> warnings.add(unknownMetric(metric, defined)));
    return warnings;
  }

  private static String unknownMetric(String metric, Set<String> known) {
    return "no known exporter has the metric %s; %s"
        .formatted(
            metric,
            Suggestions.closest(metric, known)
                .map(nearest -> "did you mean " + nearest + "?")
                .orElse("look for its name with find"));
  }

  /** The selectors that matched nothing in a run, with the labels that exist instead. */
  List<String> afterRun(Monitoring monitoring) {
    return expressions.stream()
        .flatMap(each -> ExplainedQuery.missingSeries(monitoring, each).stream())
        .toList();
  }
}
