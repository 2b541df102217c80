package dev.skew.serve.result;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.report.TuningFormat;
import dev.skew.rehearse.tune.trial.NamedFault;
import dev.skew.rehearse.tune.trial.Score;
import dev.skew.rehearse.tune.trial.Score.Detection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The recommendations of a tuning as YAML, with the evidence in comments. */
final class TuneRecommendations {

  private final List<String> lines;
  private final Set<String> recorded = new HashSet<>();

  private TuneRecommendations(List<String> lines) {
    this.lines = lines;
  }

  static TuneSection of(Tuning tuning) {
    TuneSection section = TuneSection.of("Recommendations");
    TuneRecommendations yaml = new TuneRecommendations(section.code());
    tuning.rules().forEach(rule -> rule.advice().ifPresent(advice -> yaml.change(rule, advice)));
    Map<Rule.Alerting, Map<NamedFault, Tuning.Addition>> byRule = new LinkedHashMap<>();
    tuning
        .additions()
        .forEach(
            (fault, each) ->
                byRule.computeIfAbsent(each.rule(), key -> new LinkedHashMap<>()).put(fault, each));
    byRule.values().forEach(yaml::addition);
    Tuning.Seeds seeds = tuning.seeds();
    if (!tuning.missed().isEmpty()) {
      section.addParagraph(
          "No applicable built-in rule detects these faults without false positives: "
              + String.join(", ", tuning.missed().stream().map(NamedFault::label).toList())
              + ".");
    }
    section.addParagraph(
        section.code().isEmpty()
            ? "The evidence supports no other threshold or 'for' duration."
            : "Selected on seeds %d..%d and validated on seeds %d..%d:"
                .formatted(
                    seeds.first(), seeds.lastSelection(), seeds.lastSelection() + 1, seeds.last()));
    return section;
  }

  private void change(RuleTuning rule, Tuning.Advice advice) {
    String name = rule.rule().name();
    lines.add(
        "- alert: "
            + YamlText.blockValue(name)
            + (name.equals(rule.name()) ? "" : "  #" + rule.name().substring(name.length())));
    for (String change : TuningFormat.changes(rule, advice.variant())) {
      lines.add(
          "  "
              + change
              + (change.startsWith("for:")
                  ? "  # was " + Durations.format(rule.rule().forMillis())
                  : ""));
    }
    advice.bounds().forEach(bound -> lines.add("  # " + bound.text()));
    advice
        .after()
        .detections()
        .forEach(
            (fault, found) -> {
              Detection before = advice.before().detections().get(fault);
              if (before != null && found.detectedCount() + before.detectedCount() > 0) {
                lines.add(
                    "  # %s: %s, was %s"
                        .formatted(fault.label(), detection(found), detection(before)));
              }
            });
    lines.add(
        "  # false positives/week: %s, was %s"
            .formatted(noise(advice.after()), noise(advice.before())));
  }

  private void addition(Map<NamedFault, Tuning.Addition> byFault) {
    Tuning.Addition addition = byFault.values().iterator().next();
    for (Rule.Recording each : addition.reads()) {
      if (recorded.add(each.name() + expression(each))) {
        lines.add("- record: " + YamlText.blockValue(each.name()));
        lines.add(expression(each));
      }
    }
    lines.add("- alert: %s  # new, from %s".formatted(addition.rule().name(), addition.file()));
    lines.add(expression(addition.rule()));
    lines.add("  for: " + Durations.format(addition.rule().forMillis()));
    byFault.forEach(
        (fault, each) -> lines.add("  # " + fault.label() + ": " + detection(each.of(fault))));
    lines.add("  # false positives/week: " + noise(addition.score()));
  }

  private static String expression(Rule rule) {
    return "  expr: " + YamlText.blockValue(PromqlEngine.format(rule.expression()));
  }

  private static String detection(Detection found) {
    double median = found.delay(50);
    return found.detectedCount()
        + " of "
        + found.total()
        + (Double.isFinite(median) ? " after " + TuningFormat.delay(median) : "");
  }

  private static String noise(Score score) {
    return score.isAlwaysFiring()
        ? "always firing"
        : TuningFormat.number(score.falseAlarmsPerWeek().value());
  }
}
