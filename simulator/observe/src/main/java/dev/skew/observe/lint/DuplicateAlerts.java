package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.template.AlertTemplate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the alerts of a file that have the name, the labels and the condition of an earlier one.
 */
final class DuplicateAlerts {

  /** The number of earlier alerts of the same shape with which one is compared. */
  private static final int MAX_COMPARED = 20;

  private final Map<List<Object>, List<Rule>> byShape = new HashMap<>(); // never iterated
  private final IdentityHashMap<Rule, Rule> originals = new IdentityHashMap<>();

  void add(Rule.Alerting alert, RuleGroup group) {
    Expr shape =
        ExprEdits.replaceSelectors(alert.expression(), each -> each.withMatchers(List.of()));
    List<Rule> earlier =
        byShape.computeIfAbsent(
            List.of(group.file(), alert.name(), AlertTemplate.texts(alert.labels()), shape),
            key -> new ArrayList<>());
    earlier.stream()
        .filter(each -> selectsSubset(each, alert) || selectsSubset(alert, each))
        .findFirst()
        .ifPresent(each -> originals.put(alert, each));
    if (earlier.size() < MAX_COMPARED) {
      earlier.add(alert);
    }
  }

  private static boolean selectsSubset(Rule one, Rule other) {
    List<VectorSelector> narrow = ExprTrees.walk(one.expression(), VectorSelector.class).toList();
    List<VectorSelector> wide = ExprTrees.walk(other.expression(), VectorSelector.class).toList();
    return IntStream.range(0, wide.size())
        .allMatch(
            i ->
                wide.get(i).matchers().stream()
                    .allMatch(each -> Selectors.implies(narrow.get(i).matchers(), each)));
  }

  /** Reports a rule if it is a duplicate. */
  static void inspect(Rule rule, FindingCollector findings) {
    Rule original = findings.context().duplicates().originals.get(rule);
    Problem place = original == null ? null : ProblemLocator.of(original).problem("expr", 0, "");
    if (place != null) {
      findings.add(
          LintKind.DUPLICATE_ALERT,
          Finding.Effect.NONE,
          rule.expression(),
          ("duplicates %s at line %d: both rules have the same labels and condition for the series"
                  + " that they share, and Alertmanager treats their alerts as one")
              .formatted(rule.name(), place.line()),
          "remove one of the rules, or give it another name or label");
    }
  }
}
