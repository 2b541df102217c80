package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Value.Vector;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Arithmetic and comparisons between the matching series of two vectors. In one-to-one matching,
 * the left operand is treated as the "many" side.
 */
final class VectorMatching {

  private final Binary binary;
  private final BinaryOperator operator;
  private final Matching matching;
  private final boolean isOneToOne;
  private final boolean isManyRight;
  private final boolean dropsName;
  private final ColumnBuilder columns;
  private final int steps;
  private final Mode mode;

  VectorMatching(Binary binary, Mode mode, ColumnBuilder columns, int steps) {
    this.binary = binary;
    this.operator = binary.operator();
    this.matching = binary.matching();
    this.isOneToOne = matching.many() == Matching.Many.NONE;
    this.isManyRight = matching.many() == Matching.Many.RIGHT;
    this.dropsName = operator.dropsName(binary.isBool(), mode);
    this.columns = columns;
    this.steps = steps;
    this.mode = mode;
  }

  /** Series with the same matching labels. */
  private record Group(Labels labels, List<Column> many, List<Column> ones) {}

  Vector apply(Vector left, Vector right) {
    Vector many = isManyRight ? right : left;
    Vector ones = isManyRight ? left : right;
    MatchingLabels labels = new MatchingLabels(matching);
    Map<Labels, Group> groups = new LinkedHashMap<>();
    many.columns().forEach(each -> group(groups, labels.of(each)).many.add(each));
    ones.columns().forEach(each -> group(groups, labels.of(each)).ones.add(each));
    if (groups.values().stream().anyMatch(each -> each.ones.size() > 1)) {
      requireDistinct(ones, groups, labels, present(many));
    }
    groups.values().forEach(this::match);
    return columns.build();
  }

  private static Group group(Map<Labels, Group> groups, Labels labels) {
    return groups.computeIfAbsent(
        labels, key -> new Group(key, new ArrayList<>(), new ArrayList<>()));
  }

  private boolean[] present(Vector vector) {
    boolean[] present = new boolean[steps];
    for (Column each : vector.columns()) {
      for (int i = 0; i < steps; i++) {
        present[i] |= each.isPresentAt(i);
      }
    }
    return present;
  }

  /** Rejects duplicates on the "one" side at every step where the "many" side has samples. */
  private void requireDistinct(
      Vector ones, Map<Labels, Group> groups, MatchingLabels labels, boolean[] manyPresent) {
    List<Group> groupOfSeries = new ArrayList<>();
    ones.columns().forEach(each -> groupOfSeries.add(group(groups, labels.of(each))));
    for (int i = 0; i < steps; i++) {
      Map<Labels, Column> found = new HashMap<>();
      for (int j = 0; j < groupOfSeries.size() && manyPresent[i]; j++) {
        Column one = ones.columns().get(j);
        if (groupOfSeries.get(j).ones.size() > 1 && one.isPresentAt(i)) {
          Column before = found.put(groupOfSeries.get(j).labels, one);
          if (before != null) {
            throw duplicates(groupOfSeries.get(j), before, one);
          }
        }
      }
    }
  }

  private PromqlQueryException duplicates(Group group, Column first, Column second) {
    String[] series = {inBraces(second.labels()), inBraces(first.labels())};
    if (mode == Mode.V3) {
      // Go compares strings by their UTF-8 bytes, which is code point order.
      Arrays.sort(
          series, Comparator.comparing(text -> text.codePoints().toArray(), Arrays::compare));
    }
    return new PromqlQueryException(
        "found duplicate series for the match group %s on the %s hand-side of the operation: [%s, %s];"
                .formatted(
                    inBraces(group.labels), isManyRight ? "left" : "right", series[0], series[1])
            + "many-to-many matching not allowed: matching labels must be unique on one side");
  }

  /** Formats labels as Go does, with the metric name inside the braces. */
  private static String inBraces(Labels labels) {
    List<String> pairs = new ArrayList<>();
    labels.forEach((name, value) -> pairs.add(name + "=" + Quotes.quote(value)));
    return "{" + String.join(", ", pairs) + "}";
  }

  private void match(Group group) {
    if (group.many.isEmpty() || group.ones.isEmpty()) {
      return;
    }
    if (group.many.size() == 1 && group.ones.size() == 1) {
      Column many = group.many.get(0);
      Column one = group.ones.get(0);
      double[] values = new double[steps];
      for (int i = 0; i < steps; i++) {
        values[i] = value(many, one, i);
      }
      columns.add(labels(many, one), values, resultDropsName(many));
      return;
    }
    matchStepByStep(group);
  }

  /** The matching series may change from step to step. */
  private void matchStepByStep(Group group) {
    Map<Labels, double[]> results = new LinkedHashMap<>();
    Map<Column, Map<Column, Labels>> labelCache = new HashMap<>();
    Map<Labels, BitSet> matched = new HashMap<>();
    for (Column many : group.many) {
      for (int i = 0; i < steps; i++) {
        Column one = many.isPresentAt(i) ? partner(group.ones, i) : null;
        double value = one == null ? Column.ABSENT : value(many, one, i);
        // Prometheus 3 checks cardinality before a comparison filters; 2.42 checks it afterwards.
        if (one != null && (mode == Mode.V3 || Column.isPresent(value))) {
          Labels labels =
              labelCache
                  .computeIfAbsent(many, key -> new HashMap<>())
                  .computeIfAbsent(one, key -> labels(many, key));
          BitSet taken =
              matched.computeIfAbsent(isOneToOne ? group.labels : labels, key -> new BitSet());
          requireUnmatched(taken.get(i));
          taken.set(i);
          if (Column.isPresent(value)) {
            results.computeIfAbsent(labels, key -> Column.absent(steps))[i] = value;
          }
        }
      }
    }
    boolean resultDropsName = group.many.stream().anyMatch(this::resultDropsName);
    results.forEach((labels, values) -> columns.add(labels, values, resultDropsName));
  }

  private static @Nullable Column partner(List<Column> ones, int step) {
    for (Column each : ones) {
      if (each.isPresentAt(step)) {
        return each;
      }
    }
    return null;
  }

  private void requireUnmatched(boolean isMatched) {
    if (isMatched) {
      throw new PromqlQueryException(
          isOneToOne
              ? "multiple matches for labels: many-to-one matching must be explicit"
                  + " (group_left/group_right)"
              : "multiple matches for labels: grouping labels must ensure unique matches");
    }
  }

  private double value(Column many, Column one, int step) {
    if (!many.isPresentAt(step) || !one.isPresentAt(step)) {
      return Column.ABSENT;
    }
    double left = (isManyRight ? one : many).values()[step];
    double right = (isManyRight ? many : one).values()[step];
    if (!operator.isComparison() || binary.isBool()) {
      return operator.apply(left, right);
    }
    return operator.compare(left, right) ? left : Column.ABSENT;
  }

  private boolean resultDropsName(Column many) {
    return columns.delaysNames() && (dropsName || many.dropsName());
  }

  private Labels labels(Column many, Column one) {
    Labels labels = many.labels();
    if (dropsName && !columns.delaysNames()) {
      labels = labels.withoutName();
    }
    if (isOneToOne) {
      labels =
          matching.isOn() ? labels.keeping(matching.labels()) : labels.without(matching.labels());
    }
    for (String each : matching.included()) {
      labels = labels.with(each, one.labels().get(each));
    }
    return labels;
  }
}
