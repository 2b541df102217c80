package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Series in memory, compressed, for one writer. Samples older than the retention are forgotten, and
 * series with them that have no others.
 */
public final class TimeSeriesStore implements SeriesSource {

  /** A retention longer than any history. */
  public static final long KEEP_ALL_MILLIS = Long.MAX_VALUE / 2;

  /** How often old samples are looked for, in parts of the retention. */
  private static final int SWEEPS_PER_RETENTION = 10;

  /** A series with its index entry, its open chunk and its entry in a scrape loop or rule. */
  private static final int SERIES_BYTES = 500;

  private final long retentionMillis;
  private final Map<String, Map<Labels, StoredSeries>> byName = new TreeMap<>();
  private final Map<String, Metric> metrics = new TreeMap<>();
  private long newestMillis = Long.MIN_VALUE;
  private long nextSweepMillis = Long.MIN_VALUE;
  private long allocatedBytes;

  /**
   * An empty store.
   *
   * @param retentionMillis how much older than the newest sample a sample may be
   */
  public TimeSeriesStore(long retentionMillis) {
    if (retentionMillis <= 0) {
      throw new IllegalArgumentException(
          "retention must be longer than 0 ms, got " + retentionMillis);
    }
    this.retentionMillis = retentionMillis;
  }

  /** Remembers what a family of series means. */
  public void declare(Metric metric) {
    metrics.put(metric.name(), metric);
  }

  /** What was declared, in the order of the names. */
  public Collection<Metric> metrics() {
    return List.copyOf(metrics.values());
  }

  /**
   * Adds a sample to the series of these labels.
   *
   * @param atMillis since the epoch
   * @throws IllegalArgumentException when it is not later than the last one of the series
   */
  public void add(Labels labels, long atMillis, double value) {
    add(series(labels), atMillis, value);
  }

  /** Adds a sample, unless its series has one that is as late: of two the first one stays. */
  public void offer(Labels labels, long atMillis, double value) {
    offer(series(labels), atMillis, value);
  }

  void offer(StoredSeries series, long atMillis, double value) {
    if (series.isEmpty() || atMillis > series.lastMillis()) {
      add(series, atMillis, value);
    }
  }

  /** Adds a sample to a series that was looked up before. */
  void add(StoredSeries series, long atMillis, double value) {
    allocatedBytes += series.add(atMillis, value);
    if (atMillis > newestMillis) {
      newestMillis = atMillis;
      if (newestMillis >= nextSweepMillis) {
        sweep();
      }
    }
  }

  /**
   * The series of these labels, new if need be. Who keeps it must add to it at least once in a
   * retention, or look it up again.
   */
  StoredSeries series(Labels labels) {
    return byName
        .computeIfAbsent(labels.metric(), name -> new TreeMap<>())
        .computeIfAbsent(labels, this::newSeries);
  }

  private StoredSeries newSeries(Labels labels) {
    allocatedBytes += SERIES_BYTES + labels.toString().length();
    return new StoredSeries(labels);
  }

  private void sweep() {
    long oldestMillis = newestMillis - retentionMillis;
    for (Map<Labels, StoredSeries> family : byName.values()) {
      family.values().removeIf(each -> each.endsBefore(oldestMillis));
      family.values().forEach(each -> each.forgetBefore(oldestMillis));
    }
    byName.values().removeIf(Map::isEmpty);
    nextSweepMillis = newestMillis + retentionMillis / SWEEPS_PER_RETENTION;
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> selected = new ArrayList<>();
    for (Map<Labels, StoredSeries> family : families(matchers)) {
      for (StoredSeries each : family.values()) {
        if (each.overlaps(fromMillis, toMillis) && matches(each.labels(), matchers)) {
          selected.add(each);
        }
      }
    }
    // Families do not follow each other: a label in capitals comes before the metric's name.
    selected.sort(Comparator.comparing(Series::labels));
    return selected;
  }

  /** Those whose name is asked for, or all. */
  private Collection<Map<Labels, StoredSeries>> families(List<LabelMatcher> matchers) {
    for (LabelMatcher each : matchers) {
      if (each.name().equals(Labels.NAME) && each.kind() == LabelMatcher.Kind.EQUAL) {
        Map<Labels, StoredSeries> family = byName.get(each.value());
        return family == null ? List.of() : List.of(family);
      }
    }
    return byName.values();
  }

  private static boolean matches(Labels labels, List<LabelMatcher> matchers) {
    for (LabelMatcher each : matchers) {
      if (!each.matches(labels)) {
        return false;
      }
    }
    return true;
  }

  /** When the newest sample was taken, since the epoch; nothing where there is none. */
  public OptionalLong newestMillis() {
    return byName.isEmpty() ? OptionalLong.empty() : OptionalLong.of(newestMillis);
  }

  /** When the oldest sample that is kept was taken, since the epoch. */
  public OptionalLong oldestMillis() {
    return byName.values().stream()
        .flatMap(family -> family.values().stream())
        .filter(each -> !each.isEmpty())
        .mapToLong(StoredSeries::firstMillis)
        .min();
  }

  /** How much is kept, and what it takes. */
  public StoreSize size() {
    StoreSize.Count count = new StoreSize.Count();
    byName.values().forEach(family -> family.values().forEach(each -> each.count(count)));
    return count.total();
  }

  /** Estimated heap of all series and chunks ever written, including expired ones. */
  public long estimatedBytes() {
    return allocatedBytes;
  }
}
