package dev.skew.observe.alert;

import static dev.skew.observe.alert.ActiveAlert.NEVER;

import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.observe.template.TemplateFacts;
import dev.skew.observe.template.TemplateQuery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The state machine of an alerting rule ({@code rules/alerting.go} of Prometheus 2.42 and 3). */
final class AlertingRuleEvaluator implements SingleRuleEvaluator {

  /** How long a resolved alert is retained for resending. */
  private static final long RESOLVED_RETENTION_MILLIS = 15 * 60_000;

  private final Rule.Alerting rule;
  private final int limit;
  private final TemplateFacts.Server server;
  private final RuleQuerier queries;
  private final RuleSeriesWriter output;
  private final boolean hasFixedLabels;
  private final Map<Labels, Labels> identities = new HashMap<>();
  private final Map<Labels, ActiveAlert> alerts = new TreeMap<>();

  AlertingRuleEvaluator(Rule.Alerting rule, RuleGroup group, RuleSetup setup) {
    this.rule = rule;
    this.limit = group.limit();
    this.server = setup.server();
    this.queries = new RuleQuerier(setup.engine(), setup.source());
    this.output = new RuleSeriesWriter(rule, setup.sink(), group.queryOffsetMillis());
    this.hasFixedLabels = rule.labels().values().stream().allMatch(AlertTemplate::isConstant);
  }

  @Override
  public Rule rule() {
    return rule;
  }

  /** Returns the pending and firing alerts. */
  List<RuleStatus.Alert> active() {
    List<RuleStatus.Alert> active = new ArrayList<>();
    for (ActiveAlert each : alerts.values()) {
      if (each.state != AlertState.INACTIVE) {
        TemplateQuery query = queries.forTemplates(each.facts.atMillis());
        active.add(
            new RuleStatus.Alert(
                each.labels,
                each.state,
                each.activeAtMillis,
                each.facts.value(),
                each.annotations(query)));
      }
    }
    return active;
  }

  @Override
  public boolean isIdle() {
    return alerts.isEmpty() && output.isEmpty();
  }

  @Override
  public void evaluate(long atMillis, List<Sample> result, TransitionSink sink) {
    TemplateQuery query = queries.forTemplates(atMillis);
    updateAlerts(atMillis, result, query);
    long active = alerts.values().stream().filter(alert -> isActive(alert, atMillis)).count();
    if (limit > 0 && active > limit) {
      clearAlerts(atMillis, query, sink);
      throw new RuleException("exceeded limit of %d with %d alerts".formatted(limit, active));
    }
    for (ActiveAlert alert : alerts.values()) {
      AlertState next = nextState(alert, atMillis);
      if (next != alert.state) {
        sink.accept(rule, alert.transitionTo(next, atMillis, query));
      }
      if (next != AlertState.INACTIVE) {
        output.append(alert.series(), atMillis, 1);
        output.append(alert.forStateSeries, atMillis, activeAtSeconds(alert));
      }
    }
    alerts.values().removeIf(alert -> isExpired(alert, atMillis));
    output.endEvaluation(atMillis);
  }

  @Override
  public void forget(long atMillis, TransitionSink sink) {
    clearAlerts(atMillis, queries.forTemplates(atMillis), sink);
  }

  /** The value of {@code ALERTS_FOR_STATE}: whole seconds since the epoch. */
  private static double activeAtSeconds(ActiveAlert alert) {
    return (double) Math.floorDiv(alert.activeAtMillis, 1000);
  }

  /** Creates or updates the alert of each series, and marks alerts whose series is missing. */
  private void updateAlerts(long atMillis, List<Sample> result, TemplateQuery query) {
    Map<Labels, TemplateFacts> seen = new HashMap<>();
    for (Sample each : result) {
      TemplateFacts facts = new TemplateFacts(each.labels(), each.value(), atMillis, server);
      if (seen.put(identity(facts, query), facts) != null) {
        throw new RuleException(
            "vector contains metrics with the same labelset after applying alert labels");
      }
    }
    for (ActiveAlert alert : alerts.values()) {
      if (alert.missingSinceMillis == NEVER && !seen.containsKey(alert.labels)) {
        alert.missingSinceMillis = atMillis;
      }
    }
    seen.forEach(
        (labels, facts) -> {
          ActiveAlert existing = alerts.get(labels);
          if (existing == null || existing.state == AlertState.INACTIVE) {
            alerts.put(labels, new ActiveAlert(rule, labels, facts));
          } else {
            existing.facts = facts;
            existing.missingSinceMillis = NEVER;
          }
        });
  }

  private Labels identity(TemplateFacts facts, TemplateQuery query) {
    return hasFixedLabels
        ? identities.computeIfAbsent(facts.labels(), labels -> alertLabels(facts, query))
        : alertLabels(facts, query);
  }

  private Labels alertLabels(TemplateFacts facts, TemplateQuery query) {
    Map<String, String> labels = facts.labels().toMap();
    labels.remove(Labels.NAME);
    rule.labels().forEach((name, text) -> labels.put(name, text.expand(facts, query)));
    labels.put(AlertTransition.ALERT_NAME, rule.name());
    return Labels.of(labels);
  }

  /** An alert that never fired is removed as soon as it is inactive. */
  private static boolean isExpired(ActiveAlert alert, long atMillis) {
    return alert.state == AlertState.INACTIVE
        && (alert.resolvedAtMillis == NEVER
            || atMillis - alert.resolvedAtMillis > RESOLVED_RETENTION_MILLIS);
  }

  /** Whether its series is present, or {@code keep_firing_for} has not elapsed. */
  private boolean isActive(ActiveAlert alert, long atMillis) {
    return alert.missingSinceMillis == NEVER
        || (alert.state == AlertState.FIRING
            && atMillis - alert.missingSinceMillis < rule.keepFiringForMillis());
  }

  private AlertState nextState(ActiveAlert alert, long atMillis) {
    if (!isActive(alert, atMillis)) {
      return AlertState.INACTIVE;
    }
    boolean isLongEnough = atMillis - alert.activeAtMillis >= rule.forMillis();
    return alert.state == AlertState.FIRING || isLongEnough
        ? AlertState.FIRING
        : AlertState.PENDING;
  }

  /** Ends all alerts without writing samples. */
  private void clearAlerts(long atMillis, TemplateQuery query, TransitionSink sink) {
    for (ActiveAlert alert : alerts.values()) {
      if (alert.state != AlertState.INACTIVE) {
        sink.accept(rule, alert.transitionTo(AlertState.INACTIVE, atMillis, query));
      }
    }
    alerts.clear();
  }
}
