package dev.skew.alerts.report;

import dev.skew.alerts.change.RuleChange;
import dev.skew.alerts.change.RuleChanges;
import dev.skew.alerts.change.ValueChange;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.DetectionError;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.score.Detection;
import dev.skew.judge.setting.Bound;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.statistics.Interval;
import dev.skew.kernel.text.JsonObject;
import dev.skew.map.setting.Addition;
import dev.skew.map.setting.SettingSweep;
import dev.skew.map.setting.SettingSweep.ScoredVariant;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Noise;
import dev.skew.map.trial.Note;
import dev.skew.map.trial.Score;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** Writes a tuning as JSON. Delays are in seconds, or null if there was no detection. */
public final class TuningJson {

  private TuningJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, Tuning tuning, RuleChanges changes) {
    json.put("scenario", tuning.scenario()).putUnlessEmpty("assumptions", tuning.assumptions());
    json.putObject("seeds")
        .put("first", tuning.seeds().first())
        .put("lastOfChoice", tuning.seeds().lastSelection())
        .put("last", tuning.seeds().last());
    json.put("runs", tuning.runs())
        .put("cutShort", tuning.abortedRuns())
        .putRounded("virtualSeconds", tuning.virtualMillis() / 1000.0);
    score(json.putObject("all"), tuning.overall());
    JsonObject firstBy = json.putObject("firstBy");
    tuning.fastestRules().forEach((fault, rule) -> firstBy.put(fault.label(), rule));
    json.putObjects("rules", tuning.rules(), (out, each) -> rule(out, each, changes));
    tuning.history().ifPresent(each -> HistoryJson.study(json.putObject("history"), each, tuning));
    JsonObject additions = json.putObject("additions");
    Map<NamedFault, Addition> byFault = new TreeMap<>();
    tuning
        .additions()
        .forEach(each -> each.faults().forEach(fault -> byFault.putIfAbsent(fault, each)));
    byFault.forEach((fault, each) -> addition(additions.putObject(fault.label()), each));
    json.putObjects("groups", tuning.groups(), TuningJson::group);
    json.putObjects("mistakes", tuning.detectionErrors(), TuningJson::detectionError)
        .putObjects("baseline", tuning.baseline(), TuningJson::routine)
        .put("notes", tuning.notes().stream().map(Note::text).toList());
    score(json.putObject("paged"), tuning.paged());
    score(json.putObject("told"), tuning.notified());
    JsonObject receivers = json.putObject("receivers");
    tuning.receivers().forEach((name, score) -> score(receivers.putObject(name), score));
    tuning
        .against()
        .ifPresent(comparison -> against(json.putObject("against"), comparison, tuning));
  }

  private static void group(JsonObject json, Tuning.GroupResult group) {
    json.put("name", group.name())
        .put("rules", group.rules().stream().map(RuleTuning::name).toList())
        .putObjects("additions", group.additions(), TuningJson::addition);
    score(json.putObject("all"), group.scores().fired());
    score(json.putObject("paged"), group.scores().paged());
  }

  private static void difference(JsonObject json, Difference difference) {
    json.put("direction", difference.direction().label())
        .put("subject", difference.subject().label())
        .put("name", difference.name())
        .put("group", difference.group())
        .put("before", difference.before())
        .put("after", difference.after());
  }

  private static void verdict(JsonObject json, RuleTuning rule) {
    json.put("verdict", rule.verdict().kind().label())
        .put("reason", rule.verdict().reason())
        .put("page", TuningFormat.page(rule.verdict().kind()))
        .put("basis", rule.facts().basis().label())
        .put("group", rule.facts().group())
        .put("adopted", rule.facts().names())
        .put("assumed", rule.facts().assumedMetrics())
        .put("aimed", rule.facts().aimed().stream().map(PlannedFault::name).toList())
        .putObjects(
            "detects",
            rule.verdict().detected(),
            (out, each) -> out.put("fault", each.fault()).putRounded("seconds", each.seconds()))
        .put("misses", rule.verdict().missed())
        .put("duplicates", rule.delivery().duplicated());
  }

  private static void addition(JsonObject json, Addition addition) {
    json.put("file", addition.file()).put("name", addition.rule().name());
    setting(json, addition.rule());
    json.put("labels", AlertTemplate.texts(addition.rule().labels()))
        .put("annotations", AlertTemplate.texts(addition.rule().annotations()))
        .put("target", addition.target())
        .put("faults", addition.faults().stream().map(NamedFault::label).toList());
    json.putObjects(
        "reads",
        addition.reads(),
        (out, rule) ->
            out.put("record", rule.name()).put("expr", PromqlEngine.format(rule.expression())));
    score(json.putObject("score"), addition.score());
  }

  private static void against(JsonObject json, Tuning.Comparison comparison, Tuning tuning) {
    json.putObjects("differences", Difference.in(tuning), TuningJson::difference);
    score(json.putObject("all"), comparison.old());
    JsonObject unnoticed = json.putObject("unnoticedSeconds");
    for (var each : comparison.undetectedSeconds().entrySet()) {
      unnoticed.put(each.getKey().label(), interval(each.getValue()));
    }
  }

  private static void routine(JsonObject json, Tuning.Routine routine) {
    json.put("scenario", routine.scenario())
        .put("event", routine.event())
        .putRounded("perWeek", routine.perWeek())
        .put("runs", routine.runs());
  }

  private static void bound(JsonObject json, Bound bound) {
    json.put("setting", bound.setting())
        .put("event", bound.event())
        .putRounded("value", bound.value())
        .put("text", bound.text());
  }

  private static void noise(JsonObject json, Noise noise) {
    json.put("scenario", noise.scenario())
        .put("event", noise.event())
        .put("firings", noise.firings())
        .put("runs", noise.runs())
        .put("perWeek", interval(noise.perWeek()));
  }

  private static void detectionError(JsonObject json, DetectionError error) {
    json.put("seed", error.seed())
        .put("fault", error.fault().map(NamedFault::label).orElse(null))
        .putRounded("fromSeconds", error.fromMillis() / 1000.0)
        .putRounded("untilSeconds", error.untilMillis() / 1000.0)
        .put("alarms", error.alarms())
        .put("scenario", error.trial().scenario().name())
        .put("event", error.event().orElse(null));
  }

  private static void rule(JsonObject json, RuleTuning rule, RuleChanges changes) {
    json.put("name", rule.name());
    verdict(json, rule);
    setting(json, rule.rule());
    score(json.putObject("score"), rule.score());
    json.put("heartbeat", rule.isHeartbeat())
        .put("notes", rule.notes())
        .put("undelivered", TuningFormat.undelivered(rule))
        .putObjects("bounds", rule.bounds(), TuningJson::bound);
    if (rule.silence().isPresent()) {
      json.putObject("silence")
          .put("tested", rule.verdict().kind().isConclusive())
          .put("reason", rule.silence().get().reason());
    }
    SettingSweep sweep = rule.sweep();
    ToDoubleFunction<ScoredVariant> undetected = sweep.meanUndetectedSeconds();
    json.putObjects("tried", sweep.distinct(), (out, each) -> variant(out, undetected, each))
        .putObjects("front", sweep.front(), (out, each) -> variant(out, undetected, each));
    rule.history().ifPresent(each -> HistoryJson.rule(json.putObject("history"), each, rule));
    rule.advice()
        .ifPresent(
            advice -> advice(json.putObject("advice"), advice, changes.of(rule).orElseThrow()));
  }

  private static void advice(JsonObject json, Proposal<Score> advice, RuleChange change) {
    setting(json, advice.variant().rule());
    score(json.putObject("before"), advice.before());
    score(json.putObject("after"), advice.after());
    json.putObjects("bounds", advice.bounds(), TuningJson::bound).put("caveats", change.caveats());
    JsonObject annotations = json.putObject("annotations");
    change.annotations().forEach(each -> annotations.put(each.name(), each.text()));
    json.putObjects("values", change.values(), TuningJson::value)
        .putIfPresent("notWritten", change.obstacle());
  }

  private static void value(JsonObject json, ValueChange value) {
    json.put("name", value.name())
        .put("file", value.file())
        .putIfPresent("line", value.line())
        .put("before", value.before())
        .put("after", value.after())
        .put("sharedWith", value.sharedWith());
  }

  private static void variant(
      JsonObject json, ToDoubleFunction<ScoredVariant> undetected, ScoredVariant scored) {
    setting(json, scored.variant().rule());
    json.putRounded("unnoticedSeconds", undetected.applyAsDouble(scored))
        .put("falseAlarmsPerWeek", interval(scored.score().falseAlarmsPerWeek()));
  }

  static void setting(JsonObject json, Rule.Alerting rule) {
    json.put("expr", PromqlEngine.format(rule.expression()))
        .put("for", Durations.format(rule.forMillis()));
  }

  private static void score(JsonObject json, Score score) {
    JsonObject faults = json.putObject("faults");
    score.detections().forEach((fault, each) -> detection(faults.putObject(fault.label()), each));
    json.put("precision", interval(score.precision()))
        .put("falseAlarms", score.falsePositives())
        .put("falseAlarmsPerWeek", interval(score.falseAlarmsPerWeek()))
        .put("alwaysOn", score.isAlwaysFiring())
        .putRounded("resetSeconds", score.reset(50))
        .putObjects("noise", score.noise(), TuningJson::noise);
  }

  private static void detection(JsonObject json, Detection detection) {
    json.put("found", detection.detectedCount())
        .put("of", detection.total())
        .put("recall", interval(detection.recall()))
        .putRounded("p50", detection.delay(50))
        .putRounded("p95", detection.delay(95))
        .putRounded("p99", detection.delay(99))
        .putRounded("flaps", detection.flaps());
  }

  private static JsonObject.Fields interval(Interval interval) {
    return json ->
        json.putRounded("value", interval.value())
            .putRounded("low", interval.low())
            .putRounded("high", interval.high());
  }
}
