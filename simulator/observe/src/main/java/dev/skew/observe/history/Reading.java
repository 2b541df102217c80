package dev.skew.observe.history;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What one metric of a target exposed in each snapshot of a healthy run. */
final class Reading {

  /** Identifies a sample or histogram within its target. */
  record Key(String metric, Labels labels) {}

  private final Metric metric;
  private final Labels labels;
  private final double[] bounds;

  /**
   * The row of each snapshot: one value, or the non-cumulative buckets and the sum; null where
   * absent.
   */
  private final double[] @Nullable [] rows;

  /**
   * @param bounds the bounds of a histogram's buckets; empty for a sample
   */
  Reading(Metric metric, Labels labels, double[] bounds, int snapshots) {
    this.metric = metric;
    this.labels = labels;
    this.bounds = bounds;
    this.rows = new double[snapshots][];
  }

  void set(int snapshot, double[] row) {
    double[] previous = snapshot == 0 ? null : rows[snapshot - 1];
    rows[snapshot] = Arrays.equals(previous, row) ? previous : row;
  }

  Metric metric() {
    return metric;
  }

  Labels labels() {
    return labels;
  }

  Key key() {
    return new Key(metric.name(), labels);
  }

  double[] bounds() {
    return bounds;
  }

  boolean isHistogram() {
    return metric.type() == Metric.Type.HISTOGRAM;
  }

  /** The number of values in each snapshot. */
  int columns() {
    return isHistogram() ? bounds.length + 2 : 1;
  }

  /** The number of slots that can be resampled. */
  int slots() {
    return rows.length - HealthyRun.FIRST_SLOT - 1;
  }

  boolean isPresent(int snapshot) {
    return rows[snapshot] != null;
  }

  /** A value in a snapshot; 0 if it is absent, as a counter is before its first event. */
  double value(int snapshot, int column) {
    double[] row = rows[snapshot];
    return row == null ? 0 : row[column];
  }

  /** The first value in a snapshot or, if it is absent, in the nearest later or earlier one. */
  double nearest(int snapshot) {
    int found = snapshot;
    while (found < rows.length - 1 && !isPresent(found)) {
      found++;
    }
    while (found > 0 && !isPresent(found)) {
      found--;
    }
    return value(found, 0);
  }

  /** The value of a gauge at the end of each slot. */
  double[] levels() {
    double[] levels = new double[slots()];
    Arrays.setAll(levels, slot -> nearest(HealthyRun.FIRST_SLOT + slot + 1));
    return levels;
  }

  /** The change of a value in each slot. */
  double[] changes(int column) {
    double[] changes = new double[slots()];
    Arrays.setAll(
        changes,
        slot ->
            value(HealthyRun.FIRST_SLOT + slot + 1, column)
                - value(HealthyRun.FIRST_SLOT + slot, column));
    return changes;
  }

  /** Whether most snapshots have it. */
  boolean isUsual() {
    return 2 * IntStream.range(0, rows.length).filter(this::isPresent).count() > rows.length;
  }

  long estimatedBytes() {
    long distinct = IntStream.range(1, rows.length).filter(i -> rows[i] != rows[i - 1]).count();
    return 150 + 4L * rows.length + (distinct + 1) * (16 + 8L * columns());
  }
}
