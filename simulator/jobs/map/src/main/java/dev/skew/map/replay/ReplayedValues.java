package dev.skew.map.replay;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Evidence;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** What the values of queries did in a replay, compared with the time before its first fault. */
record ReplayedValues(Evidence replay, PromqlEngine engine) {

  private static final long MIN_STEP_MILLIS = 5_000;

  /** Keeps a range query below its limit of points. */
  private static final int MAX_STEPS = 10_000;

  /** A shorter gap can be that of an ordinary restart. */
  private static final long MIN_GAP_MILLIS = 120_000;

  /** Compares the whole run with an equally long time before the fault, which may be history. */
  boolean moves(Expr value) throws PromqlException {
    long startMillis = replay.range().fromMillis();
    long lengthMillis = endMillis() - startMillis;
    Map<Labels, ValueRange> healthy =
        rangesBySeries(value, faultMillis() - lengthMillis, faultMillis());
    Map<Labels, ValueRange> replayed = rangesBySeries(value, startMillis, endMillis());
    return replayed.entrySet().stream()
        .anyMatch(series -> series.getValue().hasMovedFrom(healthy.get(series.getKey())));
  }

  /** Whether a value changes that was constant once the run had started up. */
  boolean leavesLevel(Expr value) throws PromqlException {
    return !seriesLeavingLevel(value).isEmpty();
  }

  /** Whether a series has the same labels as one of another metric that leaves its level. */
  boolean sharesObjectWithChange(Expr value, String other) throws PromqlException {
    List<Labels> changed = seriesLeavingLevel(engine.parse(other));
    return !changed.isEmpty()
        && rangesBySeries(value, faultMillis(), endMillis()).keySet().stream()
            .anyMatch(labels -> changed.contains(labels.withoutName()));
  }

  private List<Labels> seriesLeavingLevel(Expr value) throws PromqlException {
    List<Labels> changed = new ArrayList<>();
    Map<Labels, ValueRange> replayed = rangesBySeries(value, faultMillis(), endMillis());
    for (var series : rangesBySeries(value, settledMillis(), faultMillis() - 1).entrySet()) {
      ValueRange level = series.getValue();
      if (level.isConstant() && replayed.getOrDefault(series.getKey(), level).hasMovedFrom(level)) {
        changed.add(series.getKey().withoutName());
      }
    }
    return changed;
  }

  /**
   * Whether a state or a setting, such as {@code up} or a limit, falls to half or less. A new
   * series, as of a replaced pod, is compared with all earlier ones.
   */
  boolean drops(Expr value) throws PromqlException {
    Map<Labels, ValueRange> healthy = rangesBySeries(value, settledMillis(), faultMillis() - 1);
    for (var series : rangesBySeries(value, faultMillis(), endMillis()).entrySet()) {
      ValueRange own = healthy.get(series.getKey());
      Collection<ValueRange> earlier = own == null ? healthy.values() : List.of(own);
      if (!earlier.isEmpty() && earlier.stream().allMatch(series.getValue()::hasDroppedFrom)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a value that existed before the fault has no series at all for minutes. */
  boolean vanishes(Expr value) throws PromqlException {
    NavigableSet<Long> times = new TreeSet<>(List.of(faultMillis(), endMillis()));
    for (PromqlResult.Points series : query(value, faultMillis(), endMillis())) {
      for (int i = 0; i < series.samples().size(); i++) {
        times.add(series.samples().millisAt(i));
      }
    }
    long gapMillis = MIN_GAP_MILLIS + stepMillis(faultMillis(), endMillis());
    boolean hasGap =
        times.headSet(endMillis()).stream()
            .anyMatch(at -> times.subSet(at + 1, at + gapMillis).isEmpty());
    return hasGap && !query(value, settledMillis(), faultMillis() - 1).isEmpty();
  }

  /** The start of the run has states of its own. */
  private long settledMillis() {
    return Math.min(faultMillis() - 1, (replay.range().fromMillis() + faultMillis()) / 2);
  }

  private Map<Labels, ValueRange> rangesBySeries(Expr value, long fromMillis, long toMillis)
      throws PromqlException {
    Map<Labels, ValueRange> ranges = new LinkedHashMap<>();
    for (PromqlResult.Points series : query(value, fromMillis, toMillis)) {
      ValueRange.of(series.samples().values())
          .ifPresent(range -> ranges.put(series.labels(), range));
    }
    return ranges;
  }

  private List<PromqlResult.Points> query(Expr value, long fromMillis, long toMillis)
      throws PromqlException {
    return fromMillis > toMillis
        ? List.of()
        : engine
            .range(value, replay.series(), fromMillis, toMillis, stepMillis(fromMillis, toMillis))
            .series();
  }

  private static long stepMillis(long fromMillis, long toMillis) {
    return Math.max(MIN_STEP_MILLIS, (toMillis - fromMillis) / MAX_STEPS);
  }

  long faultMillis() {
    return replay.startMillisOf(Episode.Kind.HARMFUL);
  }

  long endMillis() {
    return replay.range().toMillis();
  }
}
