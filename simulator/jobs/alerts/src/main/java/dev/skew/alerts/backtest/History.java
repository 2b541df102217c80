package dev.skew.alerts.backtest;

import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.util.List;

/**
 * Recorded samples of a real system.
 *
 * @param source a file name, or a URL without credentials
 * @param series with staleness markers, including the warm-up before the range
 * @param range the time to report on
 * @param gaps when nothing was recorded; rules are not evaluated then
 * @param incomplete when samples may be missing; rules are evaluated but do not count as tested
 * @param incidents those that are known, whose alerts are not false positives
 */
public record History(
    String source,
    SeriesSource series,
    TimeRange range,
    EvaluationSettings settings,
    TimeRanges gaps,
    TimeRanges incomplete,
    MissingData missing,
    IncidentList incidents,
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
    List<Series> all = store.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE);
    long interval = Sampling.shortestInterval(all).orElse(settings.intervalMillis());
    Gaps gaps =
        Gaps.of(
            Sampling.presence(all, Gaps.thresholdMillis(interval)),
            interval,
            range,
            all.stream().anyMatch(each -> each.labels().metric().equals("up")));
    return new History(
        source,
        StaleMarkers.infer(store, interval),
        range,
        settings,
        gaps.certain(),
        gaps.ambiguous(),
        MissingData.NONE,
        IncidentList.NONE,
        gaps.warnings(range),
        memory.using(store.estimatedBytes()));
  }

  /** The times of all incidents, whatever their scope. */
  public TimeRanges excluded() {
    return incidents.times();
  }

  public History with(IncidentList known) {
    return new History(
        source, series, range, settings, gaps, incomplete, missing, known, warnings, memory);
  }
}
