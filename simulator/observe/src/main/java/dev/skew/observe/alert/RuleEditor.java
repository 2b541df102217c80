package dev.skew.observe.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlEdit;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.ExpressionEdits.Difference;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the rules in the text of a file of any form, and reads each result to verify it. */
public final class RuleEditor {
  private final RuleFile.Dialect dialect;
  private String text;
  private RuleFile file;
  private List<Rule.Alerting> alerts;

  /** A new text for the characters from {@code from} to before {@code to}. */
  public record Replacement(int from, int to, String text) {}

  public RuleEditor(RuleSource source, RuleFile.Dialect dialect) throws BadFileException {
    this.dialect = dialect;
    this.text = source.text();
    this.file = RuleFile.read(source.name(), text, dialect);
    this.alerts = alerts(file);
  }

  public RuleSource source() {
    return new RuleSource(file.name(), text);
  }

  public List<RuleGroup> groups() {
    return file.groups();
  }

  public List<Rule.Alerting> alerts() {
    return alerts;
  }

  private static List<Rule.Alerting> alerts(RuleFile file) {
    return RuleGroup.alertsOf(file.groups());
  }

  /**
   * Sets the expression and {@code for} of every alert to those of its counterpart. An anchor
   * precedes its aliases, so an alert that inherited a change is reverted when it is processed.
   *
   * @throws BadFileException if that is not possible without changing something else
   */
  public void change(List<Rule.Alerting> wanted) throws BadFileException {
    List<YamlValue> before = otherValues();
    for (int i = 0; i < wanted.size(); i++) {
      changeFor(i, wanted.get(i).forMillis());
      changeExpression(i, wanted.get(i));
    }
    List<Rule.Alerting> actual = alerts();
    for (int i = 0; i < wanted.size(); i++) {
      Rule.Alerting alert = actual.get(i);
      if (alert.forMillis() != wanted.get(i).forMillis() || !isSameQuery(alert, wanted.get(i))) {
        fail(name(alert), "cannot change " + alert.name() + " in place; edit this rule by hand");
      }
    }
    List<YamlValue> after = otherValues();
    for (int i = 0; i < before.size(); i++) {
      if (i >= after.size() || !before.get(i).text().equals(after.get(i).text())) {
        fail(before.get(i), "shares a YAML anchor with a changed alert; give it its own value");
      }
    }
  }

  private void changeFor(int index, long millis) {
    Rule.Alerting alert = alerts().get(index);
    if (alert.forMillis() != millis) {
      YamlValue rule = name(alert).parent();
      YamlValue field = rule.at("for");
      YamlValue query = rule.at("expr");
      String value = Durations.format(millis);
      String edited =
          field == null
              ? YamlEdit.addAfter(query == null ? name(alert) : query, "for", value)
              : YamlEdit.set(field, value);
      accept(edited, read -> alerts(read).get(index).forMillis() == millis);
    }
  }

  private void changeExpression(int index, Rule.Alerting wanted) {
    Rule.Alerting alert = alerts().get(index);
    Expr target = wanted.expression();
    List<Difference> remaining = ExpressionEdits.differences(alert.expression(), target);
    if (remaining.isEmpty()) {
      return;
    }
    Predicate<RuleFile> isCloser =
        read ->
            ExpressionEdits.differences(alerts(read).get(index).expression(), target).size()
                < remaining.size();
    for (String edited :
        ExpressionEdits.candidates(name(alert).parent(), remaining.get(0), target)) {
      if (accept(edited, isCloser)) {
        changeExpression(index, wanted);
        return;
      }
    }
  }

  /**
   * Replaces parts of an annotation, which are in the order of its text.
   *
   * @throws BadFileException if that is not possible
   */
  public void annotate(int index, String name, List<Replacement> parts) throws BadFileException {
    for (int i = parts.size() - 1; i >= 0; i--) {
      Replacement part = parts.get(i);
      YamlValue scalar = annotation(alerts().get(index), name);
      String wanted =
          scalar.text().substring(0, part.from())
              + part.text()
              + scalar.text().substring(part.to());
      Predicate<RuleFile> isWanted =
          read -> annotation(alerts(read).get(index), name).text().equals(wanted);
      if (!accept(YamlEdit.replace(scalar, part.from(), part.to(), part.text()), isWanted)
          && !accept(YamlEdit.set(scalar, wanted), isWanted)) {
        fail(scalar, "cannot change this annotation in place; edit this rule by hand");
      }
    }
  }

  private static YamlValue annotation(Rule.Alerting alert, String name) {
    return Objects.requireNonNull(name(alert).parent().at("annotations", name));
  }

  /** Appends a group to the last list of PromQL groups. Returns false if there is no such list. */
  public boolean append(RuleGroup group, String comment) {
    List<RuleGroup> all = Stream.concat(groups().stream(), Stream.of(group)).toList();
    Map<String, Object> added =
        PlainRules.group(PlainRules.withUniqueNames(all).get(all.size() - 1));
    List<String> before = groups().stream().map(each -> content(PlainRules.group(each))).toList();
    Predicate<RuleFile> isOnlyChange =
        read -> {
          List<String> after = new ArrayList<>();
          read.groups().forEach(each -> after.add(content(PlainRules.group(each))));
          return after.remove(content(added)) && after.equals(before);
        };
    List<RuleDocument> documents = documents();
    for (int i = documents.size() - 1; i >= 0; i--) {
      RuleDocument document = documents.get(i);
      YamlValue list = document.body().at("groups");
      if (list != null
          && list.isList()
          && !document.isGrafana()
          && GroupReader.language(document, dialect) != QueryLanguage.LOGQL
          && accept(YamlEdit.append(list, added, comment), isOnlyChange)) {
        return true;
      }
    }
    return false;
  }

  /** Ignores the line break that a block scalar gains when it no longer ends the file. */
  private static String content(Map<String, Object> group) {
    return YamlText.json(group).replace("\\n\"", "\"");
  }

  private boolean accept(String edited, Predicate<RuleFile> isExpected) {
    try {
      RuleFile read = RuleFile.read(file.name(), edited, dialect);
      if (alerts(read).size() < alerts().size() || !isExpected.test(read)) {
        return false;
      }
      text = edited;
      file = read;
      alerts = alerts(read);
      return true;
    } catch (BadFileException e) {
      return false;
    }
  }

  /** Every scalar of the groups, except those that are verified as parts of an alert. */
  private List<YamlValue> otherValues() {
    Set<Problem> positions =
        alerts().stream().map(each -> position(name(each).parent())).collect(Collectors.toSet());
    List<YamlValue> scalars = new ArrayList<>();
    documents().forEach(document -> collect(document.body(), positions, scalars));
    return scalars;
  }

  private static void collect(YamlValue value, Set<Problem> alerts, List<YamlValue> scalars) {
    Map<String, YamlValue> entries = value.peekEntries();
    if (value.isScalar()) {
      scalars.add(value);
    } else if (value.parent().isList() && alerts.contains(position(value))) {
      List.of("for", "expr", "data").forEach(entries::remove);
    }
    entries.values().forEach(each -> collect(each, alerts, scalars));
    value.itemsAt().forEach(each -> collect(each, alerts, scalars));
  }

  private List<RuleDocument> documents() {
    return new RuleFileReader(file.name(), dialect).documents(text);
  }

  private static boolean isSameQuery(Rule one, Rule other) {
    return PromqlEngine.format(one.expression()).equals(PromqlEngine.format(other.expression()));
  }

  private static YamlValue name(Rule.Alerting alert) {
    return Objects.requireNonNull(alert.source().get("alert"));
  }

  private static Problem position(YamlValue value) {
    return value.problem(0, "");
  }

  private void fail(YamlValue value, String message) throws BadFileException {
    Problems problems = new Problems(file.name());
    problems.add(position(value).line(), position(value).column(), value.path(), message);
    problems.throwIfAny();
  }
}
