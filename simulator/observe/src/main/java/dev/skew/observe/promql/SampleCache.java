package dev.skew.observe.promql;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads series once per query, however many selectors match them. */
final class SampleCache {

  private final SeriesSource source;
  private final QueryBudget budget;
  private final Map<List<LabelMatcher>, List<Read>> reads = new HashMap<>();

  private record Read(long fromMillis, long toMillis, List<SeriesSamples> series) {

    boolean covers(long from, long to) {
      return fromMillis <= from && to <= toMillis;
    }
  }

  SampleCache(SeriesSource source, QueryBudget budget) {
    this.source = source;
    this.budget = budget;
  }

  /** Returns the matching series with at least the samples in an inclusive time range. */
  List<SeriesSamples> read(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Read> cached = reads.computeIfAbsent(matchers, key -> new ArrayList<>());
    for (Read each : cached) {
      if (each.covers(fromMillis, toMillis)) {
        return each.series;
      }
    }
    List<SeriesSamples> series = new ArrayList<>();
    for (Series each : source.select(matchers, fromMillis, toMillis, budget::isTimeUp)) {
      Samples samples = new Samples(256);
      each.read(fromMillis, toMillis, samples);
      budget.addSamples(samples.size() - samples.pastSize());
      series.add(new SeriesSamples(each.labels(), samples, /* dropsName= */ false));
    }
    cached.add(new Read(fromMillis, toMillis, series));
    return series;
  }
}
