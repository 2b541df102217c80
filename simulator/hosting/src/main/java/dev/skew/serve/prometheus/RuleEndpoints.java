package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The endpoints for rules and alerts. An evaluation takes no virtual time. */
record RuleEndpoints(
    Monitoring monitoring, ClockMap clock, Function<RuleStatus, List<String>> infos) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  ApiResult alerts() {
    List<RuleStatus.Alert> alerts =
        monitoring.rules().stream().flatMap(rule -> rule.alerts().stream()).toList();
    return ApiResult.of(
        json -> {
          writeAlerts(alerts, json);
        });
  }

  ApiResult rules(ApiParameters parameters) {
    RuleFilter filter = RuleFilter.of(parameters);
    Map<String, List<RuleStatus>> groups = new LinkedHashMap<>();
    for (RuleStatus rule : monitoring.rules()) {
      if (filter.matches(rule) && monitoring.isListed(rule.rule())) {
        groups.computeIfAbsent(token(rule.group()), key -> new ArrayList<>()).add(rule);
      }
    }
    List<String> tokens = List.copyOf(groups.keySet());
    int from = filter.firstGroup(tokens);
    int to =
        filter.groupLimit() == 0
            ? tokens.size()
            : Math.min(tokens.size(), from + filter.groupLimit());
    return ApiResult.of(
        json -> {
          json.putObjects(
              "groups",
              tokens.subList(from, to),
              (out, token) ->
                  writeGroup(groups.getOrDefault(token, List.of()), filter.includesAlerts(), out));
          if (to < tokens.size()) {
            json.put("groupNextToken", tokens.get(to));
          }
        });
  }

  /** The pagination token of a group. */
  private static String token(RuleGroup group) {
    return group.file() + ";" + group.name();
  }

  private void writeGroup(List<RuleStatus> rules, boolean withAlerts, JsonObject json) {
    RuleGroup group = rules.get(0).group();
    json.put("name", group.name()).put("file", group.file());
    json.putObjects("rules", rules, (out, each) -> writeRule(each, withAlerts, out));
    json.putSeconds("interval", group.intervalMillis() * NANOS_PER_MILLI)
        .put("limit", group.limit());
    writeEvaluation(rules.get(0), json);
  }

  private void writeRule(RuleStatus status, boolean withAlerts, JsonObject json) {
    json.put("name", status.rule().name())
        .put("query", PromqlEngine.format(status.rule().expression()))
        .put("health", health(status))
        .putUnlessEmpty("lastError", status.error())
        .putUnlessEmpty("infos", infos.apply(status));
    if (status.rule() instanceof Rule.Alerting alerting) {
      writeAlerting(alerting, status, json);
      writeAlerts(withAlerts ? status.alerts() : List.of(), json);
    } else if (status.rule() instanceof Rule.Recording recording) {
      json.put("type", "recording").put("labels", recording.labels().toMap());
    }
    writeEvaluation(status, json);
  }

  private static String health(RuleStatus status) {
    if (status.evaluatedAtMillis().isEmpty()) {
      return "unknown";
    }
    return status.error().isEmpty() ? "ok" : "err";
  }

  private static void writeAlerting(Rule.Alerting rule, RuleStatus status, JsonObject json) {
    json.put("type", "alerting")
        .put("state", state(status).label())
        .putSeconds("duration", rule.forMillis() * NANOS_PER_MILLI)
        .putSeconds("keepFiringFor", rule.keepFiringForMillis() * NANOS_PER_MILLI)
        .put("labels", AlertTemplate.texts(rule.labels()))
        .put("annotations", AlertTemplate.texts(rule.annotations()));
  }

  /** The most advanced state among the rule's alerts. */
  private static AlertState state(RuleStatus status) {
    return status.alerts().stream()
        .map(RuleStatus.Alert::state)
        .max(AlertState::compareTo)
        .orElse(AlertState.INACTIVE);
  }

  private void writeEvaluation(RuleStatus status, JsonObject json) {
    json.put("evaluationTime", 0)
        .put("lastEvaluation", clock.toWallDate(status.evaluatedAtMillis()));
  }

  private void writeAlerts(List<RuleStatus.Alert> alerts, JsonObject json) {
    json.putObjects(
        "alerts",
        alerts,
        (out, each) ->
            out.put("labels", each.labels().toMap())
                .put("annotations", each.annotations())
                .put("state", each.state().label())
                .put("activeAt", clock.toWallDate(each.activeAtMillis()))
                .put("value", FloatText.exponential(each.value())));
  }
}
