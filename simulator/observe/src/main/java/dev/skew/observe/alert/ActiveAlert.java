package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.observe.template.TemplateFacts;
import dev.skew.observe.template.TemplateQuery;
import java.util.Map;
import java.util.TreeMap;

/** One alert of a rule, from its activation until it is removed. */
final class ActiveAlert {

  /** Sentinel for an unset timestamp. */
  static final long NEVER = Long.MIN_VALUE;

  private final Rule.Alerting rule;
  final Labels labels;
  final long activeAtMillis;
  AlertState state = AlertState.INACTIVE;
  long missingSinceMillis = NEVER;
  long resolvedAtMillis = NEVER;

  /** The latest labels and value of its series, from which templates are expanded on demand. */
  TemplateFacts facts;

  private final Labels pendingSeries;
  private final Labels firingSeries;
  final Labels forStateSeries;

  ActiveAlert(Rule.Alerting rule, Labels labels, TemplateFacts facts) {
    this.rule = rule;
    this.labels = labels;
    this.activeAtMillis = facts.atMillis();
    this.facts = facts;
    Labels series = labels.with(Labels.NAME, "ALERTS");
    this.pendingSeries = series.with("alertstate", AlertState.PENDING.label());
    this.firingSeries = series.with("alertstate", AlertState.FIRING.label());
    this.forStateSeries = labels.with(Labels.NAME, "ALERTS_FOR_STATE");
  }

  /** Returns its {@code ALERTS} series. */
  Labels series() {
    return state == AlertState.FIRING ? firingSeries : pendingSeries;
  }

  /** Changes the state and returns the transition. */
  AlertTransition transitionTo(AlertState next, long atMillis, TemplateQuery query) {
    AlertState before = state;
    state = next;
    resolvedAtMillis =
        before == AlertState.FIRING && next == AlertState.INACTIVE ? atMillis : NEVER;
    return new AlertTransition(
        atMillis, labels, before, next, activeAtMillis, facts.value(), annotations(query));
  }

  Map<String, String> annotations(TemplateQuery query) {
    Map<String, String> texts = new TreeMap<>();
    for (Map.Entry<String, AlertTemplate> each : rule.annotations().entrySet()) {
      texts.put(each.getKey(), each.getValue().expand(facts, query));
    }
    return texts;
  }
}
