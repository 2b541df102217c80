package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.kernel.text.JsonObject;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.MapChange;
import dev.skew.map.coverage.OpenSetting;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.map.coverage.Variation;
import dev.skew.map.report.ConditionText;
import dev.skew.map.report.FailureText;
import dev.skew.map.report.MapAction;
import dev.skew.map.report.MapCommands;
import dev.skew.map.report.MapComponent;
import dev.skew.map.report.MapText;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.runs.document.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The JSON form of a coverage map. */
record MapJson(CoverageMap map, Optional<MapCommands> commands) {
  void write(JsonObject json, Tuning tuning) {
    json.put("system", map.system())
        .put("method", map.method().label())
        .put("partial", tuning.isPartial())
        .put("provisional", map.isProvisional())
        .put("totalLosses", map.totalLosses().stream().map(FaultResult::name).toList())
        .put("summary", MapText.summary(map))
        .putObjects("components", MapComponent.all(map), MapJson::component)
        .putObjects(
            "edges",
            map.components().edges(),
            (out, each) -> out.put("from", each.from()).put("to", each.to()))
        .putObjects("failures", map.failures(), this::failure)
        .putObjects(
            "skipped",
            map.results().stream().filter(each -> !each.hasOwnRuns()).toList(),
            MapJson::skipped)
        .putObjects("faults", map.results(), MapJson::result)
        .putObjects("questions", OpenSetting.of(map), MapJson::question)
        .putObjects("actions", MapAction.of(map), this::action)
        .put("unplanned", map.unplanned())
        .put("untested", map.untested());
    tuning.mapChanges().ifPresent(all -> json.putObjects("changes", all, MapJson::change));
  }

  private void action(JsonObject json, MapAction action) {
    String subject = action.fix().subject();
    json.put("kind", action.kind().label())
        .put("subject", subject.isEmpty() ? null : subject)
        .put("text", action.text())
        .put("how", action.how(map).stream().map(Text::plain).toList())
        .put("faults", action.faults());
  }

  private static void question(JsonObject json, OpenSetting open) {
    SettingName name = open.assumed().name();
    json.put("setting", name.text())
        .put("question", name.question())
        .put("whereToLook", name.aspect().whereToLook())
        .put("expected", name.aspect().expected())
        .put("assumed", open.assumed().value())
        .putObjects(
            "answers",
            open.answers(),
            (out, each) -> out.put("set", each.text()).put("text", each.clause()))
        .put("faults", open.failures().stream().map(Failure::name).toList());
  }

  private static void change(JsonObject json, MapChange change) {
    json.put("name", change.after().name())
        .put("change", change.kind().label())
        .put("before", change.before().map(MapText::response).orElse(null))
        .put("after", MapText.response(change.after()));
  }

  private static void result(JsonObject json, FaultResult result) {
    json.put("name", result.name())
        .put("component", result.fault().component())
        .put("standard", result.fault().isMapped())
        .put("outcome", result.outcome().label())
        .put("reason", result.reason().label())
        .put("reasonText", MapText.reason(result))
        .put("provisional", result.isProvisional())
        .put("instead", result.standIn().map(ApplicableFault::name).orElse(null));
  }

  private static void skipped(JsonObject json, FaultResult result) {
    boolean isEquivalent = result.failure().isPresent();
    json.put("name", result.name())
        .put("component", result.fault().component())
        .put("reason", (isEquivalent ? FaultResult.Reason.EQUIVALENT : result.reason()).label())
        .put("instead", isEquivalent ? result.standIn().orElseThrow().name() : null);
  }

  private static void component(JsonObject json, MapComponent component) {
    json.put("name", component.name())
        .put("kind", component.kind())
        .put("like", component.like())
        .putObjects(
            "findings",
            component.shown(),
            (out, each) ->
                out.put("finding", each.label())
                    .put("count", component.count(each))
                    .put("text", component.text(each)));
  }

  private void failure(JsonObject json, Failure failure) {
    json.put("name", failure.name())
        .put("component", failure.fault().component())
        .put("part", failure.fault().target().part())
        .put("kind", failure.fault().kind())
        .put("description", failure.fault().fault().description())
        .put("sentence", new FailureText(map).sentence(failure))
        .put("seconds", failure.millis() / 1000)
        .put("simulatedSeconds", failure.simulatedMillis() / 1000)
        .put("response", failure.response().label())
        .put("responseText", MapText.response(failure))
        .put("runs", failure.runs())
        .put("pagedRuns", failure.pagedRuns())
        .put("pagesAtOnce", failure.burst())
        .put("namesComponent", MapText.namesComponent(failure))
        .put("risk", failure.risk().orElse(null))
        .put("findings", findings(failure))
        .put("alike", failure.alike().stream().map(ApplicableFault::name).toList())
        .putObjects("alerts", failure.alerts(), MapJson::alert)
        .put("watch", commands.map(each -> each.watch(failure.name())).orElse(null))
        .put("drill", commands.flatMap(each -> each.drill(failure)).orElse(null));
    ConditionText.of(failure).ifPresent(text -> json.put("condition", text));
    json.putObjects("alternatives", failure.variations(), MapJson::variation);
    harmAndRemedy(json, failure);
  }

  private static void variation(JsonObject json, Variation variation) {
    Failure failure = variation.failure();
    json.put("set", variation.changes().stream().map(each -> each.other().text()).toList())
        .put("text", Alternative.allHold(variation.changes()))
        .put("response", failure.response().label())
        .put("responseText", MapText.response(failure))
        .put("runs", failure.runs())
        .put("simulatedSeconds", failure.simulatedMillis() / 1000);
    harmAndRemedy(json, failure);
  }

  private static void harmAndRemedy(JsonObject json, Failure failure) {
    json.putObject("harm")
        .put("level", failure.harm().level().label())
        .put("share", Math.round(failure.harm().share() * 1e4) / 1e4)
        .put("text", MapText.harm(failure.harm()));
    MapText.advice(failure).ifPresent(advice -> json.put("advice", advice));
    failure.catcher().ifPresent(rule -> catcher(json.putObject("catcher"), rule));
  }

  private static void catcher(JsonObject json, SymptomRule catcher) {
    json.put("alert", catcher.rule().name())
        .put("expr", PromqlEngine.format(catcher.rule().expression()))
        .put("for", Durations.format(catcher.rule().forMillis()))
        .put("missingMetric", catcher.missingMetric().orElse(null));
  }

  private List<String> findings(Failure failure) {
    List<String> findings = new ArrayList<>();
    if (failure.isGap()) {
      findings.add("gap");
    }
    if (failure.dependsOnAssumption()) {
      findings.add("conditional");
    } else if (failure.isUnnoticedRisk()) {
      findings.add("unnoticed-risk");
    }
    if (map.pagesNeedlessly(failure)) {
      findings.add("page-without-harm");
    }
    if (failure.sendsManyPages()) {
      findings.add("many-pages");
    }
    if (!failure.quiet().isEmpty()) {
      findings.add("goes-quiet");
    }
    return findings;
  }

  private static void alert(JsonObject json, Failure.Alert alert) {
    json.put("rule", alert.rule())
        .put("response", alert.level().label())
        .put("seconds", alert.millis() / 1000.0)
        .put("namesComponent", alert.namesComponent())
        .put("assumed", alert.isAssumed());
    alert.quietAfterMillis().ifPresent(millis -> json.put("quietAfterSeconds", millis / 1000.0));
  }
}
