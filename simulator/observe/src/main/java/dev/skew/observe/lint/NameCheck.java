package dev.skew.observe.lint;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.template.AlertTemplate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds alerts that are named after one thing and read only its opposite. */
final class NameCheck implements RuleLint.Check {

  private static final String CHECK = "name-contradicts-selector";

  private static final Pattern NEGATION =
      Pattern.compile("\\b(non|not|no|exclud\\w+|except|without|other)\\b");

  /** A row of {@code topics.txt}. */
  private record Topic(String kind, String name, Pattern words) {
    boolean isIn(String text) {
      return words.matcher(text).find();
    }
  }

  private static final List<Topic> TOPICS =
      BundledText.lines(NameCheck.class, "topics.txt").stream()
          .map(line -> line.split(" +", 3))
          .map(row -> new Topic(row[0], row[1], Pattern.compile("\\b(" + row[2] + ")\\b")))
          .toList();

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    if (!(rule instanceof Rule.Alerting alert)) {
      return;
    }
    String name = words(alert.name());
    AlertTemplate template = alert.annotations().get("summary");
    String summary =
        template == null ? "" : words(template.text().replaceAll("\\{\\{[^}]*}}", " "));
    List<VectorSelector> selectors =
        ExprTrees.walk(alert.expression(), VectorSelector.class)
            .filter(each -> !each.metric().matches("up|.*_info"))
            .toList();
    for (Topic said : TOPICS) {
      boolean isStatus = said.kind().equals("status");
      // A summary is prose, in which only a status class is unambiguous.
      if ((!said.isIn(name) && !(isStatus && said.isIn(summary)))
          || (isStatus && NEGATION.matcher(said.isIn(name) ? name : summary).find())) {
        continue;
      }
      for (Topic read : TOPICS) {
        if (read.kind().equals(said.kind())
            && !read.equals(said)
            && !(said.isIn(name) && read.isIn(name))
            && !(said.isIn(summary) && read.isIn(summary))
            && (isStatus
                ? selectsOnly(read, said, alert.expression(), selectors)
                : readsOnly(read, said, selectors))) {
          String reason =
              "the %s says %s, but the expression reads only %s"
                  .formatted(said.isIn(name) ? "name" : "summary", said.name(), read.name());
          boolean isKnown =
              selectors.stream().allMatch(each -> findings.context().isKnown(each.metric()));
          String suggestion = "read %s, or correct the name and the summary".formatted(said.name());
          // Memory can be a file system, and holds the cache of disks.
          boolean overlap = Set.of(said.name(), read.name()).equals(Set.of("memory", "I/O"));
          if ((isStatus || isKnown)
              && said.isIn(name)
              && !overlap
              && !read.isIn(name)
              && !read.isIn(summary)) {
            findings.add(CHECK, Effect.MISSES, alert.expression(), reason, suggestion);
          } else {
            findings.note(CHECK, alert.expression(), reason, suggestion);
          }
          return;
        }
      }
    }
  }

  private static boolean readsOnly(Topic read, Topic said, List<VectorSelector> selectors) {
    return !selectors.isEmpty()
        && selectors.stream()
            .allMatch(
                each ->
                    read.isIn(words(each.metric()))
                        && !said.isIn(words(each.metric() + " " + each.matchers())));
  }

  /** A class can also be selected in order to leave it out, or as a second condition. */
  private static boolean selectsOnly(
      Topic read, Topic said, Expr expression, List<VectorSelector> selectors) {
    return ExprTrees.walk(expression, Binary.class)
            .filter(
                each ->
                    each.operator() == BinaryOperator.SUBTRACT
                        || each.operator() == BinaryOperator.UNLESS)
            .findAny()
            .isEmpty()
        && selectors.stream().anyMatch(each -> selects(each, read) && !selects(each, said))
        && selectors.stream()
            .noneMatch(
                each ->
                    selects(each, said)
                        || each.metric().contains(":")
                        || said.isIn(words(each.metric())));
  }

  private static boolean selects(VectorSelector selector, Topic statusClass) {
    return Selectors.selectsClass(selector.matchers(), statusClass.name().charAt(0) - '0');
  }

  /** The words of a name in any style, in lower case and between single spaces. */
  private static String words(String text) {
    return text.replaceAll("(?i)([45])xx", " $1xx ")
        .replaceAll("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", " ")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]+", " ");
  }
}
