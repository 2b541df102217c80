package dev.skew.alerts.report;

import dev.skew.alerts.change.RuleChange;
import dev.skew.alerts.change.RuleChanges;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlText;
import dev.skew.map.setting.Addition;
import dev.skew.monitoring.input.ChartTemplate;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleEditor;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
   * Edits files whose alerts are those of the tuning, in the same order. The text of a Helm
   * template is not edited, but filled in with the changed values. Generated rules stay as they
   * are.
   *
   * @throws BadFileException if a recommendation cannot be applied
   */
  public static List<RuleSource> of(List<RuleSource> sources, Tuning tuning, RuleChanges changes)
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
    List<RuleEditor> editable = new ArrayList<>();
    for (RuleEditor editor : editors) {
      List<RuleTuning> own = new ArrayList<>();
      while (own.size() < editor.alerts().size() && rules.hasNext()) {
        own.add(rules.next());
      }
      if (changes.template(editor.source().name()).isEmpty()) {
        change(editor, own, changes);
      }
      if (changes.obstacleToAdding(editor.source().name()).isEmpty()) {
        editable.add(editor);
      }
    }
    List<RuleGroup> left = new ArrayList<>();
    for (RuleGroup added : additions(tuning)) {
      if (changes.obstacleToAdding(added.file()).isEmpty() && !append(added, editable)) {
        left.add(added);
      }
    }
    List<RuleSource> edited = new ArrayList<>();
    for (RuleEditor editor : editors) {
      edited.add(result(editor, changes));
    }
    if (!editable.isEmpty()) {
      int last = editors.indexOf(editable.get(editable.size() - 1));
      left.forEach(added -> edited.set(last, withComment(edited.get(last), added)));
    }
    return edited;
  }

  private static void change(RuleEditor editor, List<RuleTuning> rules, RuleChanges changes)
      throws BadFileException {
    List<Rule.Alerting> wanted = new ArrayList<>(editor.alerts());
    Map<Integer, RuleChange> written = new LinkedHashMap<>();
    for (int i = 0; i < rules.size(); i++) {
      Optional<RuleChange> change =
          changes.of(rules.get(i)).filter(each -> each.obstacle().isEmpty());
      if (change.isPresent()) {
        written.put(i, change.get());
        wanted.set(i, rules.get(i).advice().orElseThrow().rule());
      }
    }
    editor.change(wanted);
    for (Map.Entry<Integer, RuleChange> change : written.entrySet()) {
      for (RuleChange.Annotation each : change.getValue().annotations()) {
        editor.annotate(change.getKey(), each.name(), each.replacements());
      }
    }
  }

  private static RuleSource result(RuleEditor editor, RuleChanges changes) throws BadFileException {
    ChartTemplate template = changes.template(editor.source().name()).orElse(null);
    return template == null
        ? editor.source()
        : template.sourceWith(changes.writtenValues(template.values()));
  }

  /** Tries the file of the team's own rules, and then the others from the last to the first. */
  private static boolean append(RuleGroup added, List<RuleEditor> editors) {
    List<RuleEditor> order = new ArrayList<>(editors);
    Collections.reverse(order);
    order.sort(Comparator.comparing(each -> !each.source().name().equals(added.file())));
    return order.stream().anyMatch(each -> each.append(added, COMMENT));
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

  /** The group to add to each file: its alerts, after the recording rules that they need. */
  public static List<RuleGroup> additions(Tuning tuning) {
    Set<Rule> recorded = new HashSet<>();
    Map<String, List<Rule>> byFile = new LinkedHashMap<>();
    for (Addition each : tuning.additions()) {
      List<Rule> rules = byFile.computeIfAbsent(each.target(), key -> new ArrayList<>());
      each.reads().stream().filter(recorded::add).forEach(rules::add);
      rules.add(each.rule());
    }
    return byFile.entrySet().stream()
        .map(each -> new RuleGroup(each.getKey(), GROUP, INTERVAL_MILLIS, 0, 0, each.getValue()))
        .toList();
  }

  /**
   * Adds a group as a comment, to a file that cannot hold another Prometheus group. JSON has no
   * comments.
   */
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
