package dev.skew.rehearse.tune.report;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleEditor;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applies the recommendations of a tuning to rule files, and keeps the rest of their text. */
public final class RuleFileUpdater {
  private static final String GROUP = "found_by_tuning";
  private static final long INTERVAL_MILLIS = 15_000;
  private static final String COMMENT =
      "Added by skew tune to detect faults that the rules above miss.";

  private RuleFileUpdater() {}

  /**
   * Edits files whose alerts are those of the tuning, in the same order.
   *
   * @throws BadFileException if a recommendation cannot be applied
   */
  public static List<RuleSource> of(List<RuleSource> sources, Tuning tuning)
      throws BadFileException {
    List<RuleEditor> editors = open(sources, Mode.V3);
    // Some rules are evaluated in Prometheus 2 mode only, or translated differently for it.
    if (!tuning.rules().isEmpty() && !haveTunedAlerts(editors, tuning)) {
      editors = open(sources, Mode.V2);
      if (!haveTunedAlerts(editors, tuning)) {
        throw new IllegalArgumentException("the tuning is not of these rule files");
      }
    }
    Iterator<RuleTuning> rules = tuning.rules().iterator();
    for (RuleEditor editor : editors) {
      List<Rule.Alerting> wanted = new ArrayList<>();
      for (Rule.Alerting alert : editor.alerts()) {
        Optional<Tuning.Advice> advice = rules.hasNext() ? rules.next().advice() : Optional.empty();
        wanted.add(advice.map(each -> each.variant().rule()).orElse(alert));
      }
      editor.change(wanted);
    }
    RuleGroup added = additions(tuning, editors);
    boolean isDone = added.rules().isEmpty();
    for (int i = editors.size() - 1; i >= 0 && !isDone; i--) {
      isDone = editors.get(i).append(added, COMMENT);
    }
    List<RuleSource> edited = new ArrayList<>(editors.stream().map(RuleEditor::source).toList());
    if (!isDone) {
      edited.add(withComment(edited.remove(edited.size() - 1), added));
    }
    return edited;
  }

  private static List<RuleEditor> open(List<RuleSource> sources, Mode mode)
      throws BadFileException {
    var dialect = new RuleFile.Dialect(mode, RuleFile.Dialect.DEFAULT.intervalMillis());
    List<RuleEditor> editors = new ArrayList<>();
    for (RuleSource source : sources) {
      editors.add(new RuleEditor(source, dialect));
    }
    return editors;
  }

  private static boolean haveTunedAlerts(List<RuleEditor> editors, Tuning tuning) {
    return expressions(editors.stream().flatMap(editor -> editor.alerts().stream()))
        .equals(expressions(tuning.rules().stream().map(RuleTuning::rule)));
  }

  private static List<String> expressions(Stream<Rule.Alerting> alerts) {
    return alerts.map(alert -> PromqlEngine.format(alert.expression())).toList();
  }

  /** The added alerts, after those of their recording rules that the files do not have yet. */
  private static RuleGroup additions(Tuning tuning, List<RuleEditor> editors) {
    Set<Rule> rules = new LinkedHashSet<>();
    tuning.additions().values().forEach(each -> rules.addAll(each.reads()));
    editors.forEach(editor -> rules.removeIf(rule -> RuleSet.contains(editor.groups(), rule)));
    tuning.additions().values().forEach(each -> rules.add(each.rule()));
    return new RuleGroup("", GROUP, INTERVAL_MILLIS, 0, 0, List.copyOf(rules));
  }

  /** For a file that cannot hold another Prometheus group. JSON has no comments. */
  private static RuleSource withComment(RuleSource source, RuleGroup added) {
    if (source.text().stripLeading().startsWith("{")) {
      return source;
    }
    StringBuilder text = new StringBuilder(source.text());
    text.append(source.text().endsWith("\n") ? "" : "\n");
    text.append(YamlText.comment("skew tune also recommends these Prometheus rules:"));
    PlainRules.text(List.of(added)).lines().map(YamlText::comment).forEach(text::append);
    return new RuleSource(source.name(), text.toString());
  }
}
