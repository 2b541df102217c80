package dev.skew.rehearse.tune.report;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.ledger.Estimate;
import dev.skew.rehearse.tune.advice.Bound;
import dev.skew.rehearse.tune.advice.SettingSweep;
import dev.skew.rehearse.tune.advice.SettingSweep.ScoredVariant;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.Tuning.Addition;
import dev.skew.rehearse.tune.advice.Tuning.Advice;
import dev.skew.rehearse.tune.advice.Tuning.DetectionError;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.trial.Interval;
import dev.skew.rehearse.tune.trial.NamedFault;
import dev.skew.rehearse.tune.trial.Noise;
import dev.skew.rehearse.tune.trial.Score;
import dev.skew.rehearse.tune.trial.Score.Detection;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes a tuning as JSON. Delays are in seconds, or null if there was no detection. */
public final class TuningJson {

  private final JsonGenerator json;

  private TuningJson(JsonGenerator json) {
    this.json = json;
  }

  /** Writes the fields of one object. */
  public static void write(JsonGenerator json, Tuning tuning) throws IOException {
    new TuningJson(json).write(tuning);
  }

  private void write(Tuning tuning) throws IOException {
    json.writeStringField("scenario", tuning.scenario());
    json.writeObjectFieldStart("seeds");
    json.writeNumberField("first", tuning.seeds().first());
    json.writeNumberField("lastOfChoice", tuning.seeds().lastSelection());
    json.writeNumberField("last", tuning.seeds().last());
    json.writeEndObject();
    json.writeNumberField("runs", tuning.runs());
    json.writeNumberField("cutShort", tuning.abortedRuns());
    number("virtualSeconds", tuning.virtualMillis() / 1000.0);
    score("all", tuning.overall());
    json.writeObjectFieldStart("firstBy");
    for (Map.Entry<NamedFault, String> each : tuning.fastestRules().entrySet()) {
      json.writeStringField(each.getKey().label(), each.getValue());
    }
    json.writeEndObject();
    JsonText.objects(json, "rules", tuning.rules(), (out, rule) -> rule(rule));
    json.writeObjectFieldStart("additions");
    for (Map.Entry<NamedFault, Addition> each : tuning.additions().entrySet()) {
      json.writeObjectFieldStart(each.getKey().label());
      json.writeStringField("file", each.getValue().file());
      json.writeStringField("name", each.getValue().rule().name());
      setting(each.getValue().rule());
      json.writeArrayFieldStart("reads");
      for (Rule.Recording recording : each.getValue().reads()) {
        json.writeStartObject();
        json.writeStringField("record", recording.name());
        json.writeStringField("expr", PromqlEngine.format(recording.expression()));
        json.writeEndObject();
      }
      json.writeEndArray();
      score("score", each.getValue().score());
      json.writeEndObject();
    }
    json.writeEndObject();
    detectionErrors(tuning.detectionErrors());
    baseline(tuning.baseline());
    JsonText.strings(json, "notes", tuning.notes());
    score("paged", tuning.paged());
    score("told", tuning.notified());
    json.writeObjectFieldStart("receivers");
    for (Map.Entry<String, Score> each : tuning.receivers().entrySet()) {
      score(each.getKey(), each.getValue());
    }
    json.writeEndObject();
    if (tuning.against().isPresent()) {
      against(tuning.against().get());
    }
  }

  private void against(Tuning.Comparison comparison) throws IOException {
    json.writeObjectFieldStart("against");
    score("all", comparison.old());
    json.writeObjectFieldStart("unnoticedSeconds");
    for (var each : comparison.undetectedSeconds().entrySet()) {
      Estimate longer = each.getValue();
      interval(each.getKey().label(), new Interval(longer.mean(), longer.low(), longer.high()));
    }
    json.writeEndObject();
    json.writeEndObject();
  }

  private void baseline(List<Tuning.Routine> events) throws IOException {
    json.writeArrayFieldStart("baseline");
    for (Tuning.Routine each : events) {
      json.writeStartObject();
      json.writeStringField("scenario", each.scenario());
      json.writeStringField("event", each.event());
      number("perWeek", each.perWeek());
      json.writeNumberField("runs", each.runs());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void bounds(List<Bound> bounds) throws IOException {
    json.writeArrayFieldStart("bounds");
    for (Bound each : bounds) {
      json.writeStartObject();
      json.writeStringField("setting", each.setting());
      json.writeStringField("event", each.event());
      number("value", each.value());
      json.writeStringField("text", each.text());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void noise(List<Noise> sources) throws IOException {
    json.writeArrayFieldStart("noise");
    for (Noise each : sources) {
      json.writeStartObject();
      json.writeStringField("scenario", each.scenario());
      json.writeStringField("event", each.event());
      json.writeNumberField("firings", each.firings());
      json.writeNumberField("runs", each.runs());
      interval("perWeek", each.perWeek());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void detectionErrors(List<DetectionError> errors) throws IOException {
    json.writeArrayFieldStart("mistakes");
    for (DetectionError each : errors) {
      json.writeStartObject();
      json.writeNumberField("seed", each.seed());
      json.writeStringField("fault", each.fault().map(NamedFault::label).orElse(null));
      number("fromSeconds", each.fromMillis() / 1000.0);
      number("untilSeconds", each.untilMillis() / 1000.0);
      JsonText.strings(json, "alarms", each.alarms());
      json.writeStringField("scenario", each.trial().scenario().name());
      json.writeStringField("event", each.event().orElse(null));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void rule(RuleTuning rule) throws IOException {
    json.writeStringField("name", rule.name());
    setting(rule.rule());
    score("score", rule.score());
    json.writeBooleanField("heartbeat", rule.isHeartbeat());
    JsonText.strings(json, "notes", rule.notes());
    JsonText.strings(json, "undelivered", TuningFormat.undelivered(rule));
    bounds(rule.bounds());
    if (rule.silence().isPresent()) {
      json.writeObjectFieldStart("silence");
      json.writeBooleanField("tested", rule.silence().get().isTested());
      json.writeStringField("reason", rule.silence().get().reason());
      json.writeEndObject();
    }
    settings("tried", rule.sweep(), rule.sweep().distinct());
    settings("front", rule.sweep(), rule.sweep().front());
    if (rule.advice().isPresent()) {
      Advice advice = rule.advice().get();
      json.writeObjectFieldStart("advice");
      setting(advice.variant().rule());
      score("before", advice.before());
      score("after", advice.after());
      bounds(advice.bounds());
      json.writeEndObject();
    }
  }

  private void settings(String field, SettingSweep sweep, List<ScoredVariant> settings)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (ScoredVariant each : settings) {
      json.writeStartObject();
      setting(each.variant().rule());
      number("unnoticedSeconds", sweep.meanUndetectedSeconds(each));
      interval("falseAlarmsPerWeek", each.score().falseAlarmsPerWeek());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void setting(Rule.Alerting rule) throws IOException {
    json.writeStringField("expr", PromqlEngine.format(rule.expression()));
    json.writeStringField("for", Durations.format(rule.forMillis()));
  }

  private void score(String field, Score score) throws IOException {
    json.writeObjectFieldStart(field);
    json.writeObjectFieldStart("faults");
    for (var each : score.detections().entrySet()) {
      Detection detection = each.getValue();
      json.writeObjectFieldStart(each.getKey().label());
      json.writeNumberField("found", detection.detectedCount());
      json.writeNumberField("of", detection.total());
      interval("recall", detection.recall());
      number("p50", detection.delay(50));
      number("p95", detection.delay(95));
      number("p99", detection.delay(99));
      number("flaps", detection.flaps());
      json.writeEndObject();
    }
    json.writeEndObject();
    interval("precision", score.precision());
    json.writeNumberField("falseAlarms", score.falsePositives());
    interval("falseAlarmsPerWeek", score.falseAlarmsPerWeek());
    json.writeBooleanField("alwaysOn", score.isAlwaysFiring());
    number("resetSeconds", score.reset(50));
    noise(score.noise());
    json.writeEndObject();
  }

  private void interval(String field, Interval interval) throws IOException {
    json.writeObjectFieldStart(field);
    number("value", interval.value());
    number("low", interval.low());
    number("high", interval.high());
    json.writeEndObject();
  }

  private void number(String field, double value) throws IOException {
    JsonText.number(json, field, value);
  }
}
