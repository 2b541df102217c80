package dev.skew.observe.promql;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds a vector. Columns with equal labels are merged, which is an error if they overlap at a
 * step; empty columns are dropped.
 */
final class ColumnBuilder {

  private static final String SAME_LABELS = "vector cannot contain metrics with the same labelset";

  private final boolean delaysNames;
  private final List<Column> columns = new ArrayList<>();
  private final Map<Labels, Integer> indexByLabels = new HashMap<>();

  /**
   * @param delaysNames whether names are dropped at the end of the query instead of immediately
   */
  ColumnBuilder(boolean delaysNames) {
    this.delaysNames = delaysNames;
  }

  /** Adds derived values, dropping the metric name of the source. */
  void addDroppingName(Column source, double[] values) {
    if (delaysNames) {
      add(source.labels(), values, /* dropsName= */ true);
    } else {
      add(source.labels().withoutName(), values, /* dropsName= */ false);
    }
  }

  boolean delaysNames() {
    return delaysNames;
  }

  void add(Labels labels, double[] values, boolean dropsName) {
    if (Column.isEmpty(values)) {
      return;
    }
    Integer index = indexByLabels.putIfAbsent(labels, columns.size());
    if (index == null) {
      columns.add(new Column(labels, values, dropsName));
    } else {
      columns.set(index, merged(columns.get(index), values, dropsName));
    }
  }

  private static Column merged(Column first, double[] second, boolean dropsName) {
    double[] values = first.values().clone();
    for (int i = 0; i < values.length; i++) {
      if (Column.isPresent(second[i])) {
        if (Column.isPresent(values[i])) {
          throw new PromqlQueryException(SAME_LABELS);
        }
        values[i] = second[i];
      }
    }
    return new Column(first.labels(), values, first.dropsName() || dropsName);
  }

  Value.Vector build() {
    return new Value.Vector(columns);
  }
}
