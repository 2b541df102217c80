package dev.skew.observe.lint;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds templates that use a dropped label, or that put the value into a label. */
final class TemplateCheck implements RuleLint.Check {

  private static final Pattern LABEL = Pattern.compile("\\$labels\\.([a-zA-Z_][a-zA-Z0-9_]*)");
  private static final Pattern VALUE = Pattern.compile("\\$value\\b|(?<![\\w)])\\.Value\\b");

  /** An action that tests something or has a fallback, instead of printing it. */
  private static final Pattern TEST =
      Pattern.compile("\\{\\{-?\\s*(if|else|with|or)\\b|\\|\\s*or\\b");

  /** A match in a template, and whether its action prints it. */
  private record Use(String key, YamlValue template, int offset, String label, boolean isPrinted) {}

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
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
                    new Finding(
                        LintKind.VALUE_IN_LABEL,
                        use.template()
                            .problem(
                                use.offset(),
                                "labels identify an alert, so each new value creates a new alert and"
                                    + " restarts its for duration"),
                        "move this template to an annotation",
                        /* isNote= */ false,
                        Effect.NONE,
                        staysPending(alert))));
  }

  /** A rate or an age differs at almost every evaluation. */
  private static boolean staysPending(Rule.Alerting alert) {
    return alert.forMillis() > 0
        && ExprTrees.walk(Comparison.unfiltered(alert.expression()))
            .anyMatch(each -> ExprTrees.isCall(each, List.of("rate", "irate", "time")));
  }

  /** Reports the dropped labels together, except those that a template tests for. */
  private static void checkLabels(Rule.Alerting alert, FindingCollector findings) {
    List<Use> uses = new ArrayList<>(uses(alert, "labels", LABEL));
    uses.addAll(uses(alert, "annotations", LABEL));
    Set<String> skipped = new HashSet<>(); // never iterated
    uses.stream().filter(use -> !use.isPrinted()).forEach(use -> skipped.add(use.label()));
    LabelSet labels = LabelSet.of(alert.expression());
    List<Use> lost =
        uses.stream()
            .filter(use -> !labels.mayHave(use.label()) && !skipped.contains(use.label()))
            .toList();
    if (lost.isEmpty()) {
      return;
    }
    String keys = lost.stream().map(Use::key).distinct().collect(Collectors.joining(" and the "));
    String names = lost.stream().map(Use::label).distinct().collect(Collectors.joining(" and "));
    Use first = lost.get(0);
    findings.add(
        LintKind.LOST_LABEL,
        Effect.NONE,
        first
            .template()
            .problem(
                first.offset(),
                "a word of the %s will be blank: the expression drops %s".formatted(keys, names)),
        "keep %s in the result of the expression, or change the template".formatted(names));
  }

  private static List<Use> uses(Rule rule, String field, Pattern pattern) {
    YamlValue templates = rule.source().get(field);
    List<Use> uses = new ArrayList<>();
    if (templates == null) {
      return uses;
    }
    for (Map.Entry<String, YamlValue> entry : templates.entries().entrySet()) {
      YamlValue template = entry.getValue();
      String text = template.text();
      int start = text.indexOf("{{");
      while (start >= 0) {
        int end = text.indexOf("}}", start);
        end = end < 0 ? text.length() : end;
        boolean isPrinted = !TEST.matcher(text).region(start, end).find();
        Matcher match = pattern.matcher(text).region(start, end);
        while (match.find()) {
          uses.add(
              new Use(
                  entry.getKey(),
                  template,
                  match.start(),
                  match.group(match.groupCount()),
                  isPrinted));
        }
        start = text.indexOf("{{", end);
      }
    }
    return uses;
  }
}
