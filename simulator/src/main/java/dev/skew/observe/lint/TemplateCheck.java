package dev.skew.observe.lint;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds templates that use a dropped label, or that put the value into a label. */
final class TemplateCheck implements RuleLint.Check {

  private static final Pattern LABEL = Pattern.compile("\\$labels\\.([a-zA-Z_][a-zA-Z0-9_]*)");
  private static final Pattern VALUE = Pattern.compile("\\$value\\b|(?<![\\w)])\\.Value\\b");

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    if (rule instanceof Rule.Alerting) {
      LabelSet labels = LabelSet.of(rule.expression());
      templates(rule, "labels").forEach((name, text) -> checkValue(text, findings));
      templates(rule, "labels").forEach((name, text) -> checkLabels(text, labels, findings));
      templates(rule, "annotations").forEach((name, text) -> checkLabels(text, labels, findings));
    }
  }

  private static Map<String, YamlValue> templates(Rule rule, String field) {
    YamlValue value = rule.source().get(field);
    return value == null ? Map.of() : value.entries();
  }

  private static void checkValue(YamlValue text, FindingCollector findings) {
    Matcher value = VALUE.matcher(text.text());
    if (value.find()) {
      findings.add(
          "value-in-label",
          text,
          value.start(),
          "labels identify an alert, so each new value creates a new alert and"
              + " restarts its for duration",
          "move this template to an annotation");
    }
  }

  private static void checkLabels(YamlValue text, LabelSet labels, FindingCollector findings) {
    Matcher label = LABEL.matcher(text.text());
    while (label.find()) {
      String name = label.group(1);
      if (!labels.mayHave(name)) {
        findings.add(
            "lost-label",
            text,
            label.start(),
            "is always empty: the expression drops the label " + name,
            "... by (" + name + ") (...) in the expression");
      }
    }
  }
}
