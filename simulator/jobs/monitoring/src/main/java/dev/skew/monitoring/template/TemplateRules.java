package dev.skew.monitoring.template;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.template.ValuesTemplate.Gap;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.SkippedRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The rules of a Helm template that its values alone determine.
 *
 * @param text has empty lines in place of the other rules
 * @param unread the lines of actions that may add further rules
 */
public record TemplateRules(String text, List<SkippedRule> skipped, List<Integer> unread) {
  public static final String REMEDY = "run helm template CHART > rules.yaml and use that file";
  public static final Pattern RULE_START =
      Pattern.compile("(?m)^[ -]*+\\{? *+(?:alert|record): *+[\"']?([\\w:.-]*+)");

  /** The lines of a rule, both inclusive. */
  public record Lines(int first, int last) {

    public static Lines of(YamlValue rule, List<String> text) {
      int first = rule.line();
      while (first > 1 && !text.get(first - 1).stripLeading().startsWith("-")) {
        first--;
      }
      int margin = indent(text.get(first - 1));
      int last = first;
      while (last < text.size() && (text.get(last).isBlank() || indent(text.get(last)) > margin)) {
        last++;
      }
      return new Lines(first, last);
    }

    private static int indent(String line) {
      return line.length() - line.stripLeading().length();
    }

    public boolean contains(int line) {
      return first <= line && line <= last;
    }
  }

  public static TemplateRules of(String file, ValuesTemplate filled) throws BadFileException {
    List<String> original = List.of(filled.text().split("\n", -1));
    List<String> kept = new ArrayList<>(original);
    List<SkippedRule> skipped = new ArrayList<>();
    List<Gap> others = new ArrayList<>();
    for (Gap gap : filled.gaps()) {
      List<String> names = RULE_START.matcher(gap.body()).results().map(m -> m.group(1)).toList();
      names.forEach(name -> skipped.add(skip(file, name, gap)));
      if (names.isEmpty()) {
        others.add(gap);
      }
    }
    List<YamlValue> rules = rulesIn(file, filled.text());
    for (YamlValue rule : rules) {
      Lines lines = Lines.of(rule, original);
      Optional<Gap> decisive =
          others.stream()
              .filter(gap -> lines.contains(gap.line()))
              .filter(gap -> !fieldAt(rule, gap.line()).equals(Optional.of("annotations")))
              .findFirst();
      if (decisive.isPresent()) {
        skipped.add(skip(file, rule.textAt("alert") + rule.textAt("record"), decisive.get()));
        Collections.fill(kept.subList(lines.first() - 1, lines.last()), "");
        others.removeIf(gap -> lines.contains(gap.line()));
      }
    }
    int groupsLine = lineOfGroups(original);
    List<Integer> unread =
        others.stream()
            .map(Gap::line)
            .filter(line -> line > groupsLine)
            .filter(line -> line > original.size() || original.get(line - 1).isBlank())
            .distinct()
            .toList();
    return new TemplateRules(String.join("\n", kept), skipped, unread);
  }

  /** The field of a rule to which a line belongs; empty if several share the line. */
  public static Optional<String> fieldAt(YamlValue rule, int line) {
    Map<String, YamlValue> fields = rule.peekEntries();
    int start =
        fields.values().stream()
            .mapToInt(YamlValue::line)
            .filter(each -> each <= line)
            .max()
            .orElse(0);
    List<String> names =
        fields.entrySet().stream()
            .filter(each -> each.getValue().line() == start)
            .map(Map.Entry::getKey)
            .toList();
    return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
  }

  private static int lineOfGroups(List<String> lines) {
    return 1 + (int) lines.stream().takeWhile(each -> !each.strip().startsWith("groups:")).count();
  }

  private static List<YamlValue> rulesIn(String file, String text) throws BadFileException {
    Problems problems = new Problems(file);
    List<YamlValue> documents = YamlValue.readAll(text, RuleDocument.FILE, problems);
    problems.throwIfAny();
    return documents.stream()
        .flatMap(each -> RuleDocument.anywhereIn(each).stream())
        .flatMap(each -> each.body().itemsAt("groups").stream())
        .flatMap(group -> group.itemsAt("rules").stream())
        .toList();
  }

  private static SkippedRule skip(String file, String name, Gap gap) {
    return new SkippedRule(
        name.isEmpty() ? "a rule" : name,
        file + ":" + gap.line() + ":1",
        "this action is not a plain reference to a value in values.yaml; " + REMEDY);
  }
}
