package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the linter knows beyond a single rule. */
public final class LintContext {

  private final long scrapeMillis;
  private final Set<String> targetLabels;
  private final Map<String, List<Expr>> recorded = new LinkedHashMap<>();
  private final Set<String> filtered = new HashSet<>(); // never iterated
  private final Set<String> counters = new HashSet<>(); // never iterated

  /**
   * Creates the context of a rule set.
   *
   * @param targetLabels the labels that the scrape configuration adds
   */
  public LintContext(long scrapeMillis, List<RuleGroup> groups, Set<String> targetLabels) {
    this.scrapeMillis = scrapeMillis;
    this.targetLabels = Set.copyOf(targetLabels);
    groups.forEach(group -> group.rules().forEach(this::add));
    int before;
    do {
      before = filtered.size();
      recorded.forEach(
          (metric, expressions) -> {
            if (expressions.stream()
                .allMatch(each -> ConditionCheck.leavesOut(each, filtered::contains))) {
              filtered.add(metric);
            }
          });
    } while (filtered.size() > before);
  }

  private void add(Rule rule) {
    if (rule instanceof Rule.Recording) {
      recorded.computeIfAbsent(rule.name(), name -> new ArrayList<>()).add(rule.expression());
    }
    Trees.all(rule.expression())
        .filter(each -> Trees.isCall(each, CounterCheck.RATES))
        .flatMap(each -> Stream.ofNullable(Trees.selected(each)))
        .forEach(selector -> counters.add(selector.metric()));
  }

  long scrapeMillis() {
    return scrapeMillis;
  }

  boolean isTargetLabel(String name) {
    return targetLabels.contains(name);
  }

  boolean isRecorded(String metric) {
    return recorded.containsKey(metric);
  }

  /** Whether a metric is recorded only while a condition holds. */
  boolean isFiltered(String metric) {
    return filtered.contains(metric);
  }

  /** Whether some rule takes the rate of a metric. */
  boolean isUsedAsCounter(String metric) {
    return counters.contains(metric);
  }
}
