package dev.skew.monitoring.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.monitoring.template.TemplateRules;
import dev.skew.monitoring.template.TemplateRules.Lines;
import dev.skew.monitoring.template.ValuesTemplate;
import dev.skew.monitoring.template.ValuesTemplate.Use;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleEditor;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.alert.SkippedRule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A template with rules in a Helm chart that the user has named, read with the chart's values. */
public final class ChartTemplate {
  private final Path path;
  private final String source;
  private final ChartValues values;
  private final Map<Path, String> chart;
  private final RuleFile.Dialect dialect;
  private final ValuesTemplate filled;
  private final TemplateRules rules;
  private final RuleFile file;

  /** Takes the texts of all templates of the chart. */
  ChartTemplate(Path path, Map<Path, String> chart, ChartValues values, RuleFile.Dialect dialect)
      throws BadFileException {
    this.path = path;
    this.source = Objects.requireNonNull(chart.get(path));
    this.values = values;
    this.chart = chart;
    this.dialect = dialect;
    this.filled = ValuesTemplate.of(source, values, Map.of());
    this.rules = TemplateRules.of(path.toString(), filled);
    this.file = RuleFile.read(path.toString(), rules.text(), dialect);
  }

  /** Its name for messages. */
  public String name() {
    return path.toString();
  }

  public ChartValues values() {
    return values;
  }

  RuleFiles.Entry entry() {
    List<String> notes = new ArrayList<>(file.notes());
    for (int line : rules.unread()) {
      notes.add(
          "%s:%d: what this action adds is not read; %s"
              .formatted(path, line, TemplateRules.REMEDY));
    }
    List<SkippedRule> skipped =
        Stream.concat(file.skipped().stream(), rules.skipped().stream()).toList();
    RuleFile read = new RuleFile(name(), file.groups(), notes, skipped);
    return new RuleFiles.Entry(path, rules.text(), read, true, Optional.of(this));
  }

  /** Its rules with other texts for some values, which are given by name. */
  public RuleSource sourceWith(Map<String, String> texts) throws BadFileException {
    ValuesTemplate other = ValuesTemplate.of(source, values, texts);
    return new RuleSource(name(), TemplateRules.of(name(), other).text());
  }

  /** Its alerts with other texts for some values; none if those make it invalid. */
  public List<Rule.Alerting> alertsWith(Map<String, String> texts) {
    try {
      return new RuleEditor(sourceWith(texts), dialect).alerts();
    } catch (BadFileException e) {
      return List.of();
    }
  }

  /** The position of one of its alerts among them. */
  public int indexOf(Rule.Alerting alert) {
    int line = yamlOf(alert).line();
    return (int) alertsWith(Map.of()).stream().filter(each -> yamlOf(each).line() < line).count();
  }

  /** The values that a field of one of its alerts may print. */
  public List<Use> usesIn(Rule.Alerting alert, String field) {
    return usesIn(alert)
        .filter(use -> TemplateRules.fieldAt(yamlOf(alert), use.line()).orElse(field).equals(field))
        .toList();
  }

  /** What an alert prints for one of its values. */
  public String textOf(String value, Rule.Alerting alert) {
    return usesIn(alert).filter(use -> use.name().equals(value)).findFirst().orElseThrow().text();
  }

  /** The places outside an alert that a value affects, as {@code file:line}. */
  public List<String> otherUses(String value, Rule.Alerting alert) {
    Lines own = linesOf(alert);
    List<String> places = new ArrayList<>();
    chart.forEach(
        (template, text) ->
            ValuesTemplate.linesReading(text, value).stream()
                .filter(line -> !template.equals(path) || !own.contains(line))
                .forEach(line -> places.add(template + ":" + line)));
    values.aliasesOf(value).forEach(line -> places.add(values.name() + ":" + line));
    return places.stream().distinct().toList();
  }

  private Stream<Use> usesIn(Rule.Alerting alert) {
    Lines lines = linesOf(alert);
    return filled.uses().stream().filter(use -> lines.contains(use.line()));
  }

  /** Rules that were left out are empty lines, which would seem to continue this one. */
  private Lines linesOf(Rule.Alerting alert) {
    Lines lines = Lines.of(yamlOf(alert), List.of(filled.text().split("\n", -1)));
    List<String> written = source.lines().toList();
    int last = lines.first();
    while (last < Math.min(lines.last(), written.size())
        && (last < nameOf(alert).line()
            || !TemplateRules.RULE_START.matcher(written.get(last)).find())) {
      last++;
    }
    return new Lines(lines.first(), last);
  }

  private static YamlValue yamlOf(Rule.Alerting alert) {
    return nameOf(alert).parent();
  }

  private static YamlValue nameOf(Rule.Alerting alert) {
    return Objects.requireNonNull(alert.source().get("alert"));
  }
}
