package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Value.Vector;
import dev.skew.observe.telemetry.Labels;
import java.util.HashMap;
import java.util.Map;

/**
 * Evaluates {@code and}, {@code or} and {@code unless}, which depend on presence and not on values.
 */
final class SetOperation {

  private static final boolean[] NO_STEPS = {};

  private final BinaryOperator operator;
  private final MatchingLabels matching;
  private final ColumnBuilder columns;

  SetOperation(Binary binary, ColumnBuilder columns) {
    this.operator = binary.operator();
    this.matching = new MatchingLabels(binary.matching());
    this.columns = columns;
  }

  Vector apply(Vector left, Vector right, int steps) {
    if (operator == BinaryOperator.OR) {
      left.columns().forEach(each -> columns.add(each.labels(), each.values(), each.dropsName()));
      keep(right, present(left, steps), /* keepMatched= */ false);
    } else {
      keep(left, present(right, steps), operator == BinaryOperator.AND);
    }
    return columns.build();
  }

  /** Returns, for each label signature, the steps at which any of its series is present. */
  private Map<Labels, boolean[]> present(Vector vector, int steps) {
    Map<Labels, boolean[]> present = new HashMap<>();
    for (Column each : vector.columns()) {
      boolean[] presentAt = present.computeIfAbsent(matching.of(each), key -> new boolean[steps]);
      for (int i = 0; i < steps; i++) {
        presentAt[i] |= each.isPresentAt(i);
      }
    }
    return present;
  }

  private void keep(Vector vector, Map<Labels, boolean[]> others, boolean keepMatched) {
    for (Column each : vector.columns()) {
      boolean[] presentAt = others.getOrDefault(matching.of(each), NO_STEPS);
      double[] values = each.values().clone();
      for (int i = 0; i < values.length; i++) {
        boolean isMatched = i < presentAt.length && presentAt[i];
        values[i] = isMatched == keepMatched ? values[i] : Column.ABSENT;
      }
      columns.add(each.labels(), values, each.dropsName());
    }
  }
}
