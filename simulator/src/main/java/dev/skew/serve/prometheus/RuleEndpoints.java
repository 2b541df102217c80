package dev.skew.serve.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.monitor.Monitoring;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The endpoints for rules and alerts. An evaluation takes no virtual time. */
record RuleEndpoints(Monitoring monitoring, WallDates dates, QueryAnnotations annotations) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  ApiResult alerts() {
    List<RuleStatus.Alert> alerts =
        monitoring.rules().stream().flatMap(rule -> rule.alerts().stream()).toList();
    return ApiResult.of(
        json -> {
          json.writeStartObject();
          writeAlerts(alerts, json);
          json.writeEndObject();
        });
  }

  ApiResult rules(ApiParameters parameters) {
    RuleFilter filter = RuleFilter.of(parameters);
    Map<String, List<RuleStatus>> groups = new LinkedHashMap<>();
    for (RuleStatus rule : monitoring.rules()) {
      if (filter.matches(rule)) {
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
          json.writeStartObject();
          json.writeArrayFieldStart("groups");
          for (String token : tokens.subList(from, to)) {
            writeGroup(groups.getOrDefault(token, List.of()), filter.includesAlerts(), json);
          }
          json.writeEndArray();
          if (to < tokens.size()) {
            json.writeStringField("groupNextToken", tokens.get(to));
          }
          json.writeEndObject();
        });
  }

  /** The pagination token of a group. */
  private static String token(RuleGroup group) {
    return group.file() + ";" + group.name();
  }

  private void writeGroup(List<RuleStatus> rules, boolean withAlerts, JsonGenerator json)
      throws IOException {
    RuleGroup group = rules.get(0).group();
    json.writeStartObject();
    json.writeStringField("name", group.name());
    json.writeStringField("file", group.file());
    json.writeArrayFieldStart("rules");
    for (RuleStatus each : rules) {
      writeRule(each, withAlerts, json);
    }
    json.writeEndArray();
    ApiJson.writeSeconds("interval", group.intervalMillis() * NANOS_PER_MILLI, json);
    json.writeNumberField("limit", group.limit());
    writeEvaluation(rules.get(0), json);
    json.writeEndObject();
  }

  private void writeRule(RuleStatus status, boolean withAlerts, JsonGenerator json)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("name", status.rule().name());
    json.writeStringField("query", PromqlEngine.format(status.rule().expression()));
    json.writeStringField("health", health(status));
    if (!status.error().isEmpty()) {
      json.writeStringField("lastError", status.error());
    }
    ApiJson.writeUnlessEmpty("infos", annotations.infos(status), json);
    if (status.rule() instanceof Rule.Alerting alerting) {
      writeAlerting(alerting, status, json);
      writeAlerts(withAlerts ? status.alerts() : List.of(), json);
    } else if (status.rule() instanceof Rule.Recording recording) {
      json.writeStringField("type", "recording");
      JsonText.strings(json, "labels", recording.labels().toMap());
    }
    writeEvaluation(status, json);
    json.writeEndObject();
  }

  private static String health(RuleStatus status) {
    if (status.evaluatedAtMillis().isEmpty()) {
      return "unknown";
    }
    return status.error().isEmpty() ? "ok" : "err";
  }

  private static void writeAlerting(Rule.Alerting rule, RuleStatus status, JsonGenerator json)
      throws IOException {
    json.writeStringField("type", "alerting");
    json.writeStringField("state", state(status).label());
    ApiJson.writeSeconds("duration", rule.forMillis() * NANOS_PER_MILLI, json);
    ApiJson.writeSeconds("keepFiringFor", rule.keepFiringForMillis() * NANOS_PER_MILLI, json);
    JsonText.strings(json, "labels", AlertTemplate.texts(rule.labels()));
    JsonText.strings(json, "annotations", AlertTemplate.texts(rule.annotations()));
  }

  /** The most advanced state among the rule's alerts. */
  private static AlertState state(RuleStatus status) {
    return status.alerts().stream()
        .map(RuleStatus.Alert::state)
        .max(AlertState::compareTo)
        .orElse(AlertState.INACTIVE);
  }

  private void writeEvaluation(RuleStatus status, JsonGenerator json) throws IOException {
    json.writeNumberField("evaluationTime", 0);
    json.writeStringField("lastEvaluation", dates.of(status.evaluatedAtMillis()));
  }

  private void writeAlerts(List<RuleStatus.Alert> alerts, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("alerts");
    for (RuleStatus.Alert each : alerts) {
      json.writeStartObject();
      JsonText.strings(json, "labels", each.labels().toMap());
      JsonText.strings(json, "annotations", each.annotations());
      json.writeStringField("state", each.state().label());
      json.writeStringField("activeAt", dates.of(each.activeAtMillis()));
      json.writeStringField("value", FloatText.exponential(each.value()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
