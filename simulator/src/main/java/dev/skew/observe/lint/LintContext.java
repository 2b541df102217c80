package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Information about the whole rule set and its targets, for checks of a single rule. */
public final class LintContext {

  private final long scrapeMillis;
  private final List<Labels> targets;
  private final SelectorCoverage coverage;
  private final Map<String, List<Expr>> recorded = new LinkedHashMap<>();
  private final Map<Rule, RuleGroup> groupOf = new HashMap<>(); // never iterated
  private final Set<String> filtered = new HashSet<>(); // never iterated
  private final Set<String> counters = new HashSet<>(); // never iterated

  /**
   * Creates the context of a rule set.
   *
   * @param series the series under the user's scrape configuration; empty if that is unknown
   */
  public LintContext(long scrapeMillis, List<RuleGroup> groups, List<Labels> series) {
    this.scrapeMillis = scrapeMillis;
    this.targets = series.stream().filter(each -> each.metric().equals("up")).toList();
    this.coverage = new SelectorCoverage(groups, series);
    groups.forEach(group -> group.rules().forEach(rule -> groupOf.put(rule, group)));
    groups.forEach(group -> group.rules().forEach(this::add));
    int before;
    do {
      before = filtered.size();
      recorded.forEach(
          (metric, expressions) -> {
            if (expressions.stream()
                .allMatch(each -> ConditionCheck.filtersSeries(each, filtered::contains))) {
              filtered.add(metric);
            }
          });
    } while (filtered.size() > before);
  }

  private void add(Rule rule) {
    if (rule instanceof Rule.Recording) {
      recorded.computeIfAbsent(rule.name(), name -> new ArrayList<>()).add(rule.expression());
    }
    ExprTrees.walk(rule.expression())
        .filter(each -> ExprTrees.isCall(each, CounterCheck.RATES))
        .flatMap(each -> Stream.ofNullable(ExprTrees.selected(each)))
        .forEach(selector -> counters.add(selector.metric()));
  }

  /** The group of a rule, or one that is evaluated at every scrape if it is not in the set. */
  RuleGroup groupOf(Rule rule) {
    return groupOf.getOrDefault(rule, new RuleGroup("", "", scrapeMillis, 0, 0, List.of(rule)));
  }

  /** The recording rules that an expression reads, directly or indirectly. */
  List<Rule> recordingRules(Expr expression) {
    return coverage.dependencies(expression).stream()
        .filter(Rule.Recording.class::isInstance)
        .toList();
  }

  long scrapeMillis() {
    return scrapeMillis;
  }

  boolean isTargetLabel(String name) {
    return targets.stream().anyMatch(each -> each.has(name));
  }

  /**
   * The labels other than {@code instance} and {@code region} that differ for all targets of a job.
   */
  List<String> identifyingLabels(String job) {
    List<Labels> ofJob = targets.stream().filter(each -> each.get("job").equals(job)).toList();
    if (ofJob.size() < 2) {
      return List.of();
    }
    return ofJob.get(0).names().stream()
        .filter(name -> !name.equals("instance") && !name.equals("region"))
        .filter(
            name -> ofJob.stream().map(each -> each.get(name)).distinct().count() == ofJob.size())
        .toList();
  }

  /** The label sets that an expression can return; empty if they are unknown. */
  Set<Labels> possibleLabels(Expr expression) {
    return coverage.labels(expression).orElse(Set.of());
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
