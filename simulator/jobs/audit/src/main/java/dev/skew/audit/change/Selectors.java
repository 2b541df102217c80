package dev.skew.audit.change;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The selectors that an alert reads, itself or through recording rules. */
final class Selectors {
  private Selectors() {}

  static List<VectorSelector> of(Answers.Way way) {
    Map<String, VectorSelector> found = new LinkedHashMap<>();
    Deque<Expr> open = new ArrayDeque<>(List.of(way.trace().rule().expression()));
    while (!open.isEmpty()) {
      for (VectorSelector each : ExprTrees.walk(open.remove(), VectorSelector.class).toList()) {
        if (found.putIfAbsent(PromqlEngine.format(each), each) == null) {
          for (Rule writer : way.trace().ruler().recordingRules().writersOf(each)) {
            open.add(writer.expression());
          }
        }
      }
    }
    return List.copyOf(found.values());
  }

  /** The selectors that a change leaves as they are. */
  static List<VectorSelector> keptIn(Comparison.Passage passage) {
    List<String> current =
        passage.now().stream().flatMap(way -> of(way).stream()).map(PromqlEngine::format).toList();
    return of(passage.before()).stream()
        .filter(each -> current.contains(PromqlEngine.format(each)))
        .toList();
  }

  /** The matchers that no series satisfies without their label. */
  static Stream<LabelMatcher> demandsOf(VectorSelector selector) {
    return selector.matchers().stream()
        .filter(each -> !each.name().startsWith("__") && !Placeholders.areIn(each.value()))
        .filter(each -> !each.matches(""));
  }

  static Supply supplyOf(VectorSelector selector, Answers.Way way) {
    return Supply.of(way.trace().ruler().presenceOf(selector).reliance());
  }
}
