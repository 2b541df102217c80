package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the recording rules behind a selector, without comparing it with every rule. */
public final class RecordingRules {

  /** The rules of each metric under each of their static labels. Never iterated. */
  private final Map<String, Writers> byMetric = new HashMap<>();

  private static final class Writers {
    final List<Rule.Recording> all = new ArrayList<>();
    final Map<String, List<Rule.Recording>> byValue = new HashMap<>(); // never iterated
    final Map<String, Integer> countByLabel = new HashMap<>(); // never iterated
    final Map<List<LabelMatcher>, List<Rule>> selected = new HashMap<>(); // never iterated

    void add(Rule.Recording rule) {
      all.add(rule);
      for (String name : rule.labels().names()) {
        countByLabel.merge(name, 1, Integer::sum);
        byValue
            .computeIfAbsent(name + "=" + rule.labels().get(name), key -> new ArrayList<>())
            .add(rule);
      }
    }

    List<Rule> select(List<LabelMatcher> matchers) {
      List<Rule.Recording> candidates = all;
      for (LabelMatcher each : matchers) {
        if (each.kind() == LabelMatcher.Kind.EQUAL
            && countByLabel.getOrDefault(each.name(), 0) == all.size()) {
          List<Rule.Recording> having =
              byValue.getOrDefault(each.name() + "=" + each.value(), List.of());
          candidates = having.size() < candidates.size() ? having : candidates;
        }
      }
      return candidates.stream()
          .filter(rule -> LabelMatcher.allow(matchers, rule.labels()))
          .map(Rule.class::cast)
          .toList();
    }
  }

  RecordingRules() {}

  /** The recording rules of these groups. The result is not thread-safe. */
  public static RecordingRules of(List<RuleGroup> groups) {
    RecordingRules index = new RecordingRules();
    groups.stream()
        .flatMap(group -> group.rules().stream())
        .filter(Rule.Recording.class::isInstance)
        .forEach(each -> index.add((Rule.Recording) each));
    return index;
  }

  void add(Rule.Recording rule) {
    byMetric.computeIfAbsent(rule.name(), name -> new Writers()).add(rule);
  }

  int count(String metric) {
    Writers writers = byMetric.get(metric);
    return writers == null ? 0 : writers.all.size();
  }

  /** The rules that may write selected series. Equivalent selectors get the same list instance. */
  public List<Rule> writersOf(VectorSelector selector) {
    Writers writers = byMetric.get(selector.metric());
    if (writers == null) {
      return List.of();
    }
    List<LabelMatcher> onStaticLabels =
        selector.matchers().stream()
            .filter(each -> writers.countByLabel.containsKey(each.name()))
            .toList();
    return writers.selected.computeIfAbsent(onStaticLabels, writers::select);
  }

  /** The rules that an expression reads, directly or indirectly, nearest first. */
  public List<Rule> readBy(Expr expression) {
    List<Rule> found = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Expr> pending = new ArrayDeque<>(List.of(expression));
    while (!pending.isEmpty()) {
      Expr next = pending.remove();
      pending.addAll(next.children());
      List<Rule> writers =
          next instanceof VectorSelector selector ? writersOf(selector) : List.of();
      for (Rule writer : seen.add(writers) ? writers : List.<Rule>of()) {
        if (seen.add(writer)) {
          found.add(writer);
          pending.add(writer.expression());
        }
      }
    }
    return found;
  }
}
