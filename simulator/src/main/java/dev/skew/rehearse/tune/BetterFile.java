package dev.skew.rehearse.tune;

import dev.skew.observe.alert.RuleSource;
import java.util.ArrayList;
import java.util.Iterator;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.tune.Tuning.Addition;
import dev.skew.rehearse.tune.Tuning.OfRule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A rule file with what is recommended in it. All else stays as somebody wrote it. */
public final class BetterFile {

  /** Stands for a value while its surroundings are looked at; no file can hold it. */
  private static final String MARK = "\u0000";

  private final String name;
  private String text;

  private BetterFile(String name, String text) {
    this.name = name;
    this.text = text;
  }

  /**
   * Writes a tuning into the text that it judged.
   *
   * @param name of the file, for problems
   * @throws BadFileException where its form leaves no room for that
   */
  public static String of(String name, String text, Tuning tuning) throws BadFileException {
    return of(List.of(new RuleSource(name, text)), tuning).get(0).text();
  }

  /** Edits several files, whose alerts are those of the tuning, in the same order. */
  public static List<RuleSource> of(List<RuleSource> sources, Tuning tuning)
      throws BadFileException {
    List<RuleSource> edited = new ArrayList<>();
    Iterator<OfRule> rules = tuning.rules().iterator();
    for (RuleSource source : sources) {
      BetterFile file = new BetterFile(source.name(), source.text());
      int count = file.alerts().size();
      for (int i = 0; i < count && rules.hasNext(); i++) {
        OfRule rule = rules.next();
        if (rule.advice().isPresent()) {
          file.change(i, rule.advice().get().version().rule());
        }
      }
      if (edited.size() == sources.size() - 1) {
        file.append(new LinkedHashSet<>(tuning.additions().values()));
      }
      file.alerts();
      edited.add(new RuleSource(source.name(), file.text));
    }
    return edited;
  }

  private List<Rule.Alerting> alerts() throws BadFileException {
    return RuleFile.read(name, text, RuleFile.Dialect.DEFAULT).groups().stream()
        .flatMap(group -> group.rules().stream())
        .filter(Rule.Alerting.class::isInstance)
        .map(Rule.Alerting.class::cast)
        .toList();
  }

  /** Each change moves what stands behind it, so that the file is read again before the next. */
  private void change(int alert, Rule.Alerting better) throws BadFileException {
    Rule.Alerting present = alerts().get(alert);
    if (present.forMillis() != better.forMillis()) {
      String hold = Durations.format(better.forMillis());
      Optional<YamlValue> field = Optional.ofNullable(present.source().get("for"));
      text =
          field.isPresent()
              ? field.get().replacedBy(hold)
              : behind(expression(present), "for: " + hold);
    }
    if (!present.expression().equals(better.expression())) {
      YamlValue field = expression(alerts().get(alert));
      String ending = field.source().substring(field.source().stripTrailing().length());
      text = field.replacedBy(quoted(better.expression()) + ending);
    }
  }

  private static YamlValue expression(Rule.Alerting alert) {
    return Optional.ofNullable(alert.source().get("expr")).orElseThrow();
  }

  /** Another field of the same rule, on a line of its own where the others have one. */
  private static String behind(YamlValue value, String field) {
    String marked = value.replacedBy(MARK);
    String before = marked.substring(0, marked.indexOf(MARK));
    String after = marked.substring(before.length() + 1);
    if (after.stripLeading().startsWith(",") || after.stripLeading().startsWith("}")) {
      return before + value.source() + ", " + field + after;
    }
    int column = before.lastIndexOf("expr") - before.lastIndexOf('\n') - 1;
    String line = " ".repeat(column) + field + "\n";
    if (value.source().endsWith("\n")) {
      return before + value.source() + line + after;
    }
    int end = after.indexOf('\n') + 1; // behind a comment
    return end == 0
        ? before + value.source() + after + "\n" + line
        : before + value.source() + after.substring(0, end) + line + after.substring(end);
  }

  private void append(Set<Addition> additions) {
    if (additions.isEmpty()) {
      return;
    }
    String margin = text.lines().anyMatch(line -> line.startsWith("- ")) ? "" : "  ";
    StringBuilder group = new StringBuilder(text.endsWith("\n") ? text : text + "\n");
    group
        .append("\n")
        .append(margin)
        .append("# Added by skew tune to detect faults that the rules above miss.\n");
    group.append(margin).append("- name: found_by_tuning\n");
    group.append(margin).append("  interval: 15s\n");
    group.append(margin).append("  rules:\n");
    Set<Rule.Recording> recordings = new LinkedHashSet<>();
    additions.forEach(each -> recordings.addAll(each.reads()));
    for (Rule.Recording each : recordings) {
      field(group, margin + "  - ", "record", each.name());
      field(group, margin + "    ", "expr", quoted(each.expression()));
    }
    Set<Rule.Alerting> alerts = new LinkedHashSet<>();
    additions.forEach(each -> alerts.add(each.rule()));
    for (Rule.Alerting each : alerts) {
      field(group, margin + "  - ", "alert", each.name());
      field(group, margin + "    ", "expr", quoted(each.expression()));
      field(group, margin + "    ", "for", Durations.format(each.forMillis()));
      texts(group, margin + "    ", "labels", each.labels());
      texts(group, margin + "    ", "annotations", each.annotations());
    }
    text = group.toString();
  }

  private static void texts(
      StringBuilder into, String margin, String field, Map<String, AlertTemplate> texts) {
    if (!texts.isEmpty()) {
      into.append(margin).append(field).append(":\n");
      texts.forEach((name, each) -> field(into, margin + "  ", name, quoted(each.text())));
    }
  }

  private static void field(StringBuilder into, String margin, String name, String value) {
    into.append(margin).append(name).append(": ").append(value).append('\n');
  }

  private static String quoted(Expr expression) {
    return quoted(PromqlEngine.format(expression));
  }

  /** As YAML takes it; without quotes where it needs none. */
  private static String quoted(String text) {
    return text.matches("[A-Za-z_(][\\w ()<>=.*/+-]*") ? text : YamlText.quoted(text);
  }
}
