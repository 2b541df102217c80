package dev.skew.history.backtest;

import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.Evidence;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.job.MemoryLimit;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recorded samples of a real system.
 *
 * @param source a file name, or a URL without credentials
 * @param series the series, with staleness markers, including the warm-up before the range
 * @param range the time to report on
 * @param gaps when nothing was recorded; rules are not evaluated then
 * @param incomplete when samples may be missing; rules are evaluated but do not count as tested
 * @param incidents the incidents that are known, whose alerts are not false positives
 */
public record History(
    String source,
    SeriesSource series,
    TimeRange range,
    EvaluationSettings settings,
    TimeRanges gaps,
    TimeRanges incomplete,
    MissingData missing,
    Episodes incidents,
    List<String> warnings,
    MemoryLimit memory) {
  public History {
    warnings = List.copyOf(warnings);
  }

  /** History from a dump, whose staleness markers and gaps are inferred from its timestamps. */
  public static History ofDump(
      String source,
      TimeSeriesStore store,
      TimeRange range,
      EvaluationSettings settings,
      MemoryLimit memory) {
    MemoryLimit remaining = memory.using(store.estimatedBytes());
    FileSampling sampling =
        new FileSampling(store, settings, bytes -> remaining.require(bytes, source));
    Gaps gaps = sampling.gaps(range);
    return new History(
        source,
        sampling.series(),
        range,
        settings.withLookback(sampling.lookbackMillis()),
        gaps.certain(),
        gaps.ambiguous(),
        MissingData.NONE,
        Episodes.NONE,
        Stream.concat(sampling.warnings().stream(), gaps.warnings(range).stream()).toList(),
        remaining.using(sampling.series().estimatedBytes()));
  }

  /** Adds warnings, and times at which samples may be missing. */
  public History withDoubts(List<String> reasons, TimeRanges times) {
    List<String> all = Stream.concat(reasons.stream(), warnings.stream()).toList();
    return new History(
        source,
        series,
        range,
        settings,
        gaps,
        incomplete.union(times),
        missing,
        incidents,
        all,
        memory);
  }

  public History lacking(MissingData data) {
    return new History(
        source, series, range, settings, gaps, incomplete, data, incidents, warnings, memory);
  }

  /** The series that a selector finds in the range. */
  public List<Series> select(Expr.VectorSelector selector) {
    return series.select(selector.allMatchers(), range.fromMillis(), range.toMillis());
  }

  /** The range without its gaps. */
  public TimeRanges recordedTimes() {
    return TimeRanges.of(range).minus(gaps);
  }

  /** The times of all incidents, whatever their scope. */
  public TimeRanges excluded() {
    return incidents.times();
  }

  public Evidence evidence() {
    return new Evidence(series, range, incidents);
  }

  /** A routing that gets alerts with the external labels of this history's server. */
  public Routing withExternalLabels(Routing routing) {
    return routing.withExternalLabels(routing.addExternalLabels(settings.externalLabels()));
  }

  /** Other samples, or a part of the time, under the same conditions. */
  public History with(SeriesSource samples, TimeRange reported) {
    return new History(
        source,
        samples,
        reported,
        settings,
        gaps,
        incomplete,
        missing,
        incidents,
        warnings,
        memory);
  }

  public History with(Episodes known) {
    return new History(
        source, series, range, settings, gaps, incomplete, missing, known, warnings, memory);
  }
}
