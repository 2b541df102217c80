package dev.skew.observe.lint;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding.Effect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds templates that use a dropped label, or that put the value into a label. */
final class TemplateCheck implements RuleLint.Check {

  private static final Pattern LABEL = Pattern.compile("\\$labels\\.([a-zA-Z_][a-zA-Z0-9_]*)");
  private static final Pattern VALUE = Pattern.compile("\\$value\\b|(?<![\\w)])\\.Value\\b");

  /** An action that tests something or has a fallback, instead of printing it. */
  private static final Pattern TEST = Pattern.compile("\\{\\{-?\\s*(if|else|with|or)\\b");

  /** A match in a template, and whether its action prints it. */
  private record Use(YamlValue template, int offset, String label, boolean isPrinted) {}

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    if (rule instanceof Rule.Alerting alert) {
      checkValue(alert, findings);
      checkLabels(alert, findings);
    }
  }

  private static void checkValue(Rule.Alerting alert, FindingCollector findings) {
    Range range = findings.context().ranges().of(alert.expression());
    uses(alert, "labels", VALUE).stream()
        .filter(use -> use.isPrinted() && range.min() < range.max())
        .findFirst()
        .ifPresent(
            use ->
                findings.add(
                    "value-in-label",
                    Effect.NONE,
                    use.template()
                        .problem(
                            use.offset(),
                            "labels identify an alert, so each new value creates a new alert and"
                                + " restarts its for duration"),
                    "move this template to an annotation"));
  }

  /** Reports each label once, unless a template tests for it and so expects it to be missing. */
  private static void checkLabels(Rule.Alerting alert, FindingCollector findings) {
    List<Use> uses = new ArrayList<>(uses(alert, "labels", LABEL));
    uses.addAll(uses(alert, "annotations", LABEL));
    Set<String> skipped = new HashSet<>(); // never iterated
    uses.stream().filter(use -> !use.isPrinted()).forEach(use -> skipped.add(use.label()));
    LabelSet labels = LabelSet.of(alert.expression());
    for (Use use : uses) {
      if (!labels.mayHave(use.label()) && skipped.add(use.label())) {
        findings.add(
            "lost-label",
            Effect.NONE,
            use.template()
                .problem(
                    use.offset(), "is always empty: the expression drops the label " + use.label()),
            "keep %s in the result of the expression, or remove it from the template"
                .formatted(use.label()));
      }
    }
  }

  private static List<Use> uses(Rule rule, String field, Pattern pattern) {
    YamlValue templates = rule.source().get(field);
    List<Use> uses = new ArrayList<>();
    for (YamlValue template :
        templates == null ? List.<YamlValue>of() : templates.entries().values()) {
      String text = template.text();
      int start = text.indexOf("{{");
      while (start >= 0) {
        int end = text.indexOf("}}", start);
        end = end < 0 ? text.length() : end;
        boolean isPrinted = !TEST.matcher(text).region(start, end).lookingAt();
        Matcher match = pattern.matcher(text).region(start, end);
        while (match.find()) {
          uses.add(new Use(template, match.start(), match.group(match.groupCount()), isPrinted));
        }
        start = text.indexOf("{{", end);
      }
    }
    return uses;
  }
}
