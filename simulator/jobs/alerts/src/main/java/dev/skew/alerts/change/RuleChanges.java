package dev.skew.alerts.change;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.setting.Proposal;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.map.trial.Score;
import dev.skew.monitoring.input.ChartTemplate;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.observe.alert.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Works out how the recommendations for some alerts are written. */
public final class RuleChanges {
  private final List<RuleTuning> rules;
  private final List<ChartTemplate> templates;

  /** Takes the templates from which any of the rules were read. */
  public RuleChanges(Tuning tuning, List<ChartTemplate> templates) {
    this.rules = tuning.rules();
    this.templates = templates;
  }

  /** Returns empty if the rule has no recommendation. */
  public Optional<RuleChange> of(RuleTuning tuned) {
    return tuned.advice().map(advice -> of(tuned.rule(), advice));
  }

  public List<RuleChange> all() {
    return rules.stream().flatMap(each -> of(each).stream()).toList();
  }

  public Optional<ChartTemplate> template(String file) {
    return templates.stream().filter(each -> each.name().equals(file)).findFirst();
  }

  /** Why nothing may be added to a file; empty if it is neither a template nor generated. */
  public Optional<String> obstacleToAdding(String file) {
    if (template(file).isPresent()) {
      return Optional.of("add it to the template, and escape its {{ }} for Helm");
    }
    return rules.stream()
        .map(RuleTuning::rule)
        .filter(rule -> fileOf(rule).filter(file::equals).isPresent())
        .flatMap(rule -> GeneratedRules.obstacleTo(rule).stream())
        .findFirst();
  }

  private static Optional<String> fileOf(Rule.Alerting rule) {
    return Optional.ofNullable(rule.source().get("alert")).map(name -> position(name).file());
  }

  /** The new text of each value of a chart that is written, by its name. */
  public Map<String, String> writtenValues(ChartValues chart) {
    Map<String, String> values = new LinkedHashMap<>();
    all().stream()
        .flatMap(each -> each.writtenValues().stream())
        .filter(each -> each.file().equals(chart.name()))
        .forEach(each -> values.put(each.name(), each.after()));
    return values;
  }

  private RuleChange of(Rule.Alerting rule, Proposal<Score> advice) {
    List<RuleNumber> numbers = RuleNumber.allOf(rule, advice.rule());
    Map<String, AnnotationUpdate> updates = new TreeMap<>();
    annotationsOf(rule)
        .forEach((name, value) -> updates.put(name, AnnotationUpdate.of(value.textAt(), numbers)));
    return fileOf(rule)
        .flatMap(this::template)
        .map(template -> inChart(rule, advice, updates, template))
        .orElseGet(() -> inFile(rule, advice, updates));
  }

  private RuleChange inFile(
      Rule.Alerting rule, Proposal<Score> advice, Map<String, AnnotationUpdate> updates) {
    List<RuleChange.Annotation> annotations = new ArrayList<>();
    List<String> caveats = new ArrayList<>(advice.caveats());
    updates.forEach(
        (name, update) -> {
          boolean isChanged = !update.replacements().isEmpty();
          boolean isWritten = isChanged && !isShared(rule, name);
          if (isWritten) {
            annotations.add(new RuleChange.Annotation(name, update.after(), update.replacements()));
          }
          if (update.isDoubtful() || isChanged != isWritten) {
            caveats.add(mayBeOutdated(name));
          }
        });
    return new RuleChange(annotations, List.of(), caveats, GeneratedRules.obstacleTo(rule));
  }

  /** A template is never written, so only an annotation that prints a value follows the change. */
  private static RuleChange inChart(
      Rule.Alerting rule,
      Proposal<Score> advice,
      Map<String, AnnotationUpdate> updates,
      ChartTemplate template) {
    ValueSearch search = new ValueSearch(template, template.indexOf(rule));
    Map<String, String> found = search.find(rule, advice.rule()).orElse(Map.of());
    Map<String, YamlValue> texts = annotationsOf(search.alertWith(found).orElse(rule));
    List<RuleChange.Annotation> annotations = new ArrayList<>();
    List<String> caveats = new ArrayList<>(advice.caveats());
    updates.forEach(
        (name, update) -> {
          String text = Objects.requireNonNull(texts.get(name)).textAt();
          boolean follows = !text.equals(update.before());
          if (follows) {
            annotations.add(new RuleChange.Annotation(name, text, List.of()));
          }
          if (follows ? isOutdated(text, rule, advice) : isOutdated(update)) {
            caveats.add(mayBeOutdated(name));
          }
        });
    List<ValueChange> values = new ArrayList<>();
    found.forEach((name, text) -> values.add(valueChange(template, rule, name, text)));
    Optional<String> obstacle =
        values.isEmpty()
            ? Optional.of("no single value of the chart holds each setting; edit the template")
            : values.stream().flatMap(each -> each.obstacle().stream()).findFirst();
    return new RuleChange(annotations, values, caveats, obstacle);
  }

  private static boolean isOutdated(String text, Rule.Alerting rule, Proposal<Score> advice) {
    return isOutdated(AnnotationUpdate.of(text, RuleNumber.allOf(rule, advice.rule())));
  }

  private static boolean isOutdated(AnnotationUpdate update) {
    return update.isDoubtful() || !update.replacements().isEmpty();
  }

  private static ValueChange valueChange(
      ChartTemplate template, Rule.Alerting rule, String name, String text) {
    return new ValueChange(
        name,
        template.values().name(),
        template.values().at(name).map(YamlValue::line),
        template.textOf(name, rule),
        text,
        template.otherUses(name, rule));
  }

  private static String mayBeOutdated(String annotation) {
    return "the annotation %s may still quote the old setting; check it".formatted(annotation);
  }

  /** Whether a YAML anchor gives the same text to something else. */
  private boolean isShared(Rule.Alerting rule, String annotation) {
    YamlValue text = Objects.requireNonNull(annotationsOf(rule).get(annotation));
    long uses =
        rules.stream()
            .flatMap(each -> annotationsOf(each.rule()).values().stream())
            .filter(each -> each.source().equals(text.source()))
            .map(RuleChanges::position)
            .filter(each -> isSamePlace(each, position(text)))
            .count();
    return uses > 1 || text.source().startsWith("&");
  }

  private static boolean isSamePlace(Problem one, Problem other) {
    return one.file().equals(other.file())
        && one.line() == other.line()
        && one.column() == other.column();
  }

  private static Map<String, YamlValue> annotationsOf(Rule.Alerting rule) {
    return Optional.ofNullable(rule.source().get("alert"))
        .map(name -> name.parent().at("annotations"))
        .map(YamlValue::peekEntries)
        .orElse(Map.of());
  }

  private static Problem position(YamlValue value) {
    return value.problem(0, "");
  }
}
