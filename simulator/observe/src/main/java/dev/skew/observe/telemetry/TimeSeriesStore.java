package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A compressed in-memory time series store for a single writer. Samples older than the retention
 * are dropped, as are series that have no others.
 */
public final class TimeSeriesStore implements SeriesSource {

  /** A retention longer than any history. */
  public static final long KEEP_ALL_MILLIS = Long.MAX_VALUE / 2;

  /** How often expired samples are removed per retention period. */
  private static final int SWEEPS_PER_RETENTION = 10;

  /** A series with its index entry, its open chunk and its entry in a scrape loop or rule. */
  private static final int SERIES_BYTES = 500;

  private final long retentionMillis;
  private final Map<String, Map<Labels, StoredSeries>> byName = new TreeMap<>();
  private final Map<String, Metric> metrics = new TreeMap<>();
  private long newestMillis = Long.MIN_VALUE;
  private long nextSweepMillis = Long.MIN_VALUE;
  private long seriesBytes;
  private long chunkBytes;

  /** Readers of files and responses add many samples to one series in a row. */
  private @Nullable StoredSeries lastUsed;

  private SeriesSource queried = withoutHistory();

  /**
   * Creates an empty store.
   *
   * @param retentionMillis the maximum age of a sample, relative to the newest
   */
  public TimeSeriesStore(long retentionMillis) {
    if (retentionMillis <= 0) {
      throw new IllegalArgumentException(
          "retention must be longer than 0 ms, got " + retentionMillis);
    }
    this.retentionMillis = retentionMillis;
  }

  /** Registers the metadata of a metric family. */
  public void declare(Metric metric) {
    metrics.put(metric.name(), metric);
  }

  /** Returns the declared metrics, sorted by name. */
  public Collection<Metric> metrics() {
    return List.copyOf(metrics.values());
  }

  /**
   * Adds a sample to the series of these labels.
   *
   * @param atMillis the time since the epoch
   * @throws IllegalArgumentException when it is not later than the last one of the series
   */
  public void add(Labels labels, long atMillis, double value) {
    add(series(labels), atMillis, value);
  }

  /** Adds a sample, unless its series already has one at or after that time. */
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
    chunkBytes += series.add(atMillis, value);
    if (atMillis > newestMillis) {
      newestMillis = atMillis;
      if (newestMillis >= nextSweepMillis) {
        sweep();
      }
    }
  }

  /**
   * Returns the series with these labels, creating it if needed. A caller that caches it must add
   * to it at least once per retention period, or look it up again.
   */
  StoredSeries series(Labels labels) {
    if (lastUsed == null || !lastUsed.labels().equals(labels)) {
      lastUsed = family(labels).computeIfAbsent(labels, this::newSeries);
    }
    return lastUsed;
  }

  /** Takes over a series that has samples and that the store lacks, without copying it. */
  void adopt(StoredSeries series) {
    family(series.labels()).put(series.labels(), series);
    seriesBytes += bytesOfSeries(series.labels());
    chunkBytes += series.chunkBytes();
    newestMillis = Math.max(newestMillis, series.lastMillis());
  }

  private Map<Labels, StoredSeries> family(Labels labels) {
    return byName.computeIfAbsent(labels.metric(), name -> new TreeMap<>());
  }

  private StoredSeries newSeries(Labels labels) {
    seriesBytes += bytesOfSeries(labels);
    return new StoredSeries(labels);
  }

  static int bytesOfSeries(Labels labels) {
    return SERIES_BYTES + labels.toString().length();
  }

  private void sweep() {
    lastUsed = null;
    long oldestMillis = newestMillis - retentionMillis;
    for (Map<Labels, StoredSeries> family : byName.values()) {
      family.values().removeIf(each -> each.endsBefore(oldestMillis));
      family.values().forEach(each -> each.truncateBefore(oldestMillis));
    }
    byName.values().removeIf(Map::isEmpty);
    nextSweepMillis = newestMillis + retentionMillis / SWEEPS_PER_RETENTION;
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    return queried.select(matchers, fromMillis, toMillis);
  }

  @Override
  public List<Series> select(
      List<LabelMatcher> matchers, long fromMillis, long toMillis, BooleanSupplier isTimeUp) {
    return queried.select(matchers, fromMillis, toMillis, isTimeUp);
  }

  /** Makes queries read a source that prepends history to {@link #withoutHistory}. */
  public void setHistory(SeriesSource withHistory) {
    queried = withHistory;
  }

  /** The samples that were added, which the other methods describe. */
  public SeriesSource withoutHistory() {
    return this::selectStored;
  }

  private List<Series> selectStored(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> selected = new ArrayList<>();
    for (StoredSeries each : SeriesSelection.of(byName, matchers)) {
      if (each.overlaps(fromMillis, toMillis)) {
        selected.add(each);
      }
    }
    // Family order is not label order, because uppercase label names sort before __name__.
    selected.sort(Comparator.comparing(Series::labels));
    return selected;
  }

  /** Returns the timestamp of the newest sample, or empty if there is none. */
  public OptionalLong newestMillis() {
    return byName.isEmpty() ? OptionalLong.empty() : OptionalLong.of(newestMillis);
  }

  /** Returns the timestamp of the oldest retained sample. */
  public OptionalLong oldestMillis() {
    return byName.values().stream()
        .flatMap(family -> family.values().stream())
        .filter(each -> !each.isEmpty())
        .mapToLong(StoredSeries::firstMillis)
        .min();
  }

  /** Returns the number of series and samples, and their heap size. */
  public StoreSize size() {
    StoreSize.Accumulator count = new StoreSize.Accumulator();
    byName.values().forEach(family -> family.values().forEach(each -> each.addSizeTo(count)));
    return count.total();
  }

  /** Estimated heap of all series and chunks ever written, including expired ones. */
  public long estimatedBytes() {
    return seriesBytes + chunkBytes;
  }

  /** The part of {@link #estimatedBytes} that grows with the number of samples. */
  public long chunkBytes() {
    return chunkBytes;
  }
}
