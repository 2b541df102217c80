package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.template.AlertTemplate;
import java.util.List;
import java.util.regex.Pattern;

/** Finds alerts that speak of one HTTP status and select only others. */
final class StatusCodeCheck implements RuleLint.Check {
  /** A status beside a word that shows it to be one. 400 and 500 often stand for their classes. */
  private static final Pattern CLAIM =
      Pattern.compile(
          "(?i)(?:http|status|code)[ _]?([45](?!00)\\d\\d)(?!\\d)"
              + "|(?<![\\d.,])([45](?!00)[0-2]\\d)[ _]?(?:response|error|status)");

  private static final Pattern STATUS = Pattern.compile("[45]\\d\\d");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    if (!(rule instanceof Rule.Alerting alert)) {
      return;
    }
    List<String> selected = selectedStatuses(alert.expression());
    if (selected.isEmpty() || NameCheck.subtracts(alert.expression())) {
      return;
    }
    AlertTemplate summary = alert.annotations().get("summary");
    String wording = alert.name() + "\n" + (summary == null ? "" : summary.text());
    if (selected.stream().anyMatch(wording::contains) || NameCheck.hasNegation(wording)) {
      return;
    }
    // A number that is also in the expression may be its threshold.
    String expression = PromqlEngine.format(alert.expression());
    CLAIM
        .matcher(wording)
        .results()
        .map(claim -> claim.group(1) != null ? claim.group(1) : claim.group(2))
        .filter(status -> !expression.contains(status))
        .findFirst()
        .ifPresent(
            status ->
                findings.add(
                    LintKind.NAME_CONTRADICTS_SELECTOR,
                    Finding.Effect.MISSES,
                    alert.expression(),
                    "the alert speaks of the status %s, but the expression selects only %s"
                        .formatted(status, String.join(", ", selected)),
                    "select %s, or correct the name and the summary".formatted(status)));
  }

  /** Returns an empty list unless all matchers on a status list the codes of errors. */
  private static List<String> selectedStatuses(Expr expression) {
    List<List<String>> lists =
        ExprTrees.walk(expression, VectorSelector.class)
            .flatMap(each -> each.matchers().stream())
            .filter(Selectors::isOnStatus)
            .map(LabelMatcher::listedValues)
            .toList();
    List<String> values = lists.stream().flatMap(List::stream).distinct().toList();
    return lists.stream().noneMatch(List::isEmpty)
            && values.stream().allMatch(STATUS.asMatchPredicate())
        ? values
        : List.of();
  }
}
