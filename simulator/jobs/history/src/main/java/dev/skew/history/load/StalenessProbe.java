package dev.skew.history.load;

import dev.skew.history.backtest.ReadPlan;
import dev.skew.history.backtest.Sampling;
import dev.skew.history.backtest.StaleMarkers;
import dev.skew.monitoring.api.ApiResponse;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.ClosedRange;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Recovers the staleness markers of a selector, which raw samples from the query API lack.
 *
 * <p>A missing sample does not imply a marker: series with their own timestamps have none. The
 * probe therefore compares the server's {@code count(selector)} with the local count, and queries
 * the individual series where the server has fewer.
 */
record StalenessProbe(
    QuerySplitter queries,
    StaleMarkers markers,
    ReadPlan.Read read,
    long lookbackMillis,
    long stepMillis) {
  private static final int DETAIL_STEPS = 120;

  void run(LongConsumer onReached) {
    // Earlier counts would include samples that were not loaded.
    ClosedRange range =
        new ClosedRange(
            read.range().fromMillis() + lookbackMillis, read.range().toMillis() + stepMillis);
    queries.count(
        read.selector(),
        range,
        stepMillis,
        (part, response) -> {
          onReached.accept(part.lastMillis());
          if (response.warnings().isEmpty()) {
            compare(part, response.series().getOrDefault(Labels.EMPTY, new Samples()));
          }
        });
  }

  private void compare(ClosedRange part, Samples serverCounts) {
    // Pages start at fixed times, so that a later job finds their queries in the cache.
    long pageMillis = DETAIL_STEPS * stepMillis;
    long firstPage = part.firstMillis() - Math.floorMod(part.firstMillis(), pageMillis);
    for (long start = firstPage; start <= part.lastMillis(); start += pageMillis) {
      long from = Math.max(start, part.firstMillis());
      ClosedRange page =
          new ClosedRange(from, Math.min(part.lastMillis(), start + pageMillis - stepMillis));
      int[] local = localCounts(page);
      long first = Long.MAX_VALUE;
      long last = Long.MIN_VALUE;
      for (int i = 0; i < local.length; i++) {
        long at = from + i * stepMillis;
        int index = indexOf(serverCounts, at);
        if (local[i] > (index < 0 ? 0 : serverCounts.valueAt(index))) {
          first = Math.min(first, at);
          last = at;
        }
      }
      if (first <= last) {
        queries.range(read.selector(), new ClosedRange(first, last), stepMillis, this::mark);
      }
    }
  }

  private int[] localCounts(ClosedRange page) {
    int[] counts = new int[(int) (page.millis() / stepMillis) + 1];
    for (Series series : select(page)) {
      Samples samples = samples(series, page);
      for (int i = 0; i < counts.length; i++) {
        if (visibleSample(samples, page.firstMillis() + i * stepMillis) >= 0) {
          counts[i]++;
        }
      }
    }
    return counts;
  }

  private void mark(ClosedRange page, ApiResponse response) {
    if (!response.warnings().isEmpty()) {
      return;
    }
    for (Series series : select(page)) {
      Samples samples = samples(series, page);
      Samples server = response.series().getOrDefault(series.labels(), new Samples());
      int marked = -1;
      for (long at = page.firstMillis(); at <= page.lastMillis(); at += stepMillis) {
        int last = visibleSample(samples, at);
        if (last > marked && samples.millisAt(last) < at && indexOf(server, at) < 0) {
          // The marker lies within the last step, normally at the time of the next scrape.
          long nextScrape =
              samples.millisAt(last) + Sampling.intervalAt(samples, last).orElse(stepMillis);
          markers.add(series.labels(), Math.max(at - stepMillis + 1, Math.min(at, nextScrape)));
          marked = last;
        }
      }
    }
  }

  private List<Series> select(ClosedRange page) {
    return markers.select(read.matchers(), page.firstMillis() - lookbackMillis, page.lastMillis());
  }

  private Samples samples(Series series, ClosedRange page) {
    return Samples.of(series, page.firstMillis() - lookbackMillis, page.lastMillis());
  }

  /** The index of the sample that an instant selector returns, or -1. */
  private int visibleSample(Samples samples, long atMillis) {
    int last = samples.countUpTo(atMillis) - 1;
    return last >= 0
            && atMillis - samples.millisAt(last) < lookbackMillis
            && !Samples.isStale(samples.valueAt(last))
        ? last
        : -1;
  }

  private static int indexOf(Samples samples, long atMillis) {
    int last = samples.countUpTo(atMillis) - 1;
    return last >= 0 && samples.millisAt(last) == atMillis ? last : -1;
  }
}
