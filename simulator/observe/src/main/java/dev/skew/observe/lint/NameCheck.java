package dev.skew.observe.lint;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.alert.Rule;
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

  private static final LintKind CHECK = LintKind.NAME_CONTRADICTS_SELECTOR;

  private static final Pattern NEGATION =
      Pattern.compile("\\b(non|not|no|exclud\\w+|except|without|other)\\b");

  /** Memory can be a file system, and holds the cache of disks. */
  private static final Set<String> OVERLAPPING = Set.of("memory", "I/O");

  private static final List<Topic> TOPICS =
      BundledText.lines(NameCheck.class, "topics.txt").stream().map(Topic::parse).toList();

  /** Topics of one kind exclude each other. */
  private enum Kind {
    STATUS,
    RESOURCE,
    OPERATION,
    DIRECTION
  }

  /** What an alert or a metric can be about, such as {@code 5xx} or {@code memory}. */
  private record Topic(Kind kind, String name, Pattern words) {
    static Topic parse(String line) {
      String[] columns = line.split(" +", 3);
      return new Topic(
          Kind.valueOf(columns[0].toUpperCase(Locale.ROOT)),
          columns[1],
          Pattern.compile("\\b(" + columns[2] + ")\\b"));
    }

    boolean isIn(String text) {
      return words.matcher(text).find();
    }

    List<Topic> opposites() {
      return TOPICS.stream().filter(other -> other.kind == kind && !other.equals(this)).toList();
    }
  }

  /** The words with which an alert describes itself. */
  private record Wording(String name, String summary) {
    static Wording of(Rule.Alerting alert) {
      AlertTemplate summary = alert.annotations().get("summary");
      String fixedText = summary == null ? "" : summary.text().replaceAll("\\{\\{[^}]*}}", " ");
      return new Wording(words(alert.name()), words(fixedText));
    }

    /** A summary is prose, in which only a status class is unambiguous. */
    boolean claims(Topic topic) {
      if (topic.kind() != Kind.STATUS) {
        return topic.isIn(name);
      }
      String text = topic.isIn(name) ? name : summary;
      return topic.isIn(text) && !NEGATION.matcher(text).find();
    }

    boolean mentions(Topic topic) {
      return topic.isIn(name) || topic.isIn(summary);
    }

    boolean mentionsTogether(Topic one, Topic other) {
      return (one.isIn(name) && other.isIn(name)) || (one.isIn(summary) && other.isIn(summary));
    }
  }

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    if (!(rule instanceof Rule.Alerting alert)) {
      return;
    }
    Wording wording = Wording.of(alert);
    for (Topic said : TOPICS.stream().filter(wording::claims).toList()) {
      for (Topic read : said.opposites()) {
        if (!wording.mentionsTogether(said, read) && readsOnly(read, said, alert.expression())) {
          report(read, said, wording, alert.expression(), findings);
          return;
        }
      }
    }
  }

  /** A contradiction is a finding if both of its sides are beyond doubt, and otherwise a note. */
  private static void report(
      Topic read, Topic said, Wording wording, Expr expression, FindingCollector findings) {
    boolean isInName = said.isIn(wording.name());
    String reason =
        "the %s says %s, but the expression reads only %s"
            .formatted(isInName ? "name" : "summary", said.name(), read.name());
    String suggestion = "read %s, or correct the name and the summary".formatted(said.name());

    boolean isClaimClear = isInName && !wording.mentions(read);
    boolean isReadingClear =
        said.kind() == Kind.STATUS
            || selectorsOf(expression).stream()
                .allMatch(each -> findings.context().isKnown(each.metric()));
    boolean topicsOverlap = OVERLAPPING.contains(said.name()) && OVERLAPPING.contains(read.name());
    if (isClaimClear && isReadingClear && !topicsOverlap) {
      findings.add(CHECK, Effect.MISSES, expression, reason, suggestion);
    } else {
      findings.note(CHECK, expression, reason, suggestion);
    }
  }

  /** Leaves out the metrics that rules read only as guards or for their labels. */
  private static List<VectorSelector> selectorsOf(Expr expression) {
    return ExprTrees.walk(expression, VectorSelector.class)
        .filter(each -> !each.metric().matches("up|.*_info"))
        .toList();
  }

  private static boolean readsOnly(Topic read, Topic said, Expr expression) {
    List<VectorSelector> selectors = selectorsOf(expression);
    return said.kind() == Kind.STATUS
        ? !subtracts(expression) && selectsOnlyClass(read, said, selectors)
        : namesOnly(read, said, selectors);
  }

  private static boolean namesOnly(Topic read, Topic said, List<VectorSelector> selectors) {
    return !selectors.isEmpty()
        && selectors.stream()
            .allMatch(
                each ->
                    read.isIn(words(each.metric()))
                        && !said.isIn(words(each.metric() + " " + each.matchers())));
  }

  static boolean hasNegation(String text) {
    return NEGATION
        .matcher(words(text.replaceAll("(?i)not.?found", "").replaceAll("\\d+", " ")))
        .find();
  }

  /** Such an expression may select a status class in order to leave it out. */
  static boolean subtracts(Expr expression) {
    return ExprTrees.walk(expression, Binary.class)
        .map(Binary::operator)
        .anyMatch(each -> each == BinaryOperator.SUBTRACT || each == BinaryOperator.UNLESS);
  }

  private static boolean selectsOnlyClass(Topic read, Topic said, List<VectorSelector> selectors) {
    return selectors.stream().anyMatch(each -> selects(each, read))
        && selectors.stream().noneMatch(each -> mayCount(each, said));
  }

  private static boolean mayCount(VectorSelector selector, Topic statusClass) {
    boolean isRecorded = selector.metric().contains(":");
    return isRecorded
        || selects(selector, statusClass)
        || statusClass.isIn(words(selector.metric()));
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
