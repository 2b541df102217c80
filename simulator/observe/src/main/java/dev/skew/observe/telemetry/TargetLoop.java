package dev.skew.observe.telemetry;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.ScrapeAnswer.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The scrape loop of one target. Each sample is first looked up at its position in the previous
 * scrape, which avoids hashing its labels.
 */
final class TargetLoop implements MetricSink {

  private static final double[] NO_BOUNDS = {};

  private ScrapeTarget target;
  private final TimeSeriesStore store;
  private final SeriesLabeler labeler;
  private final TargetConfig config;
  private final ScrapeReport report;
  private final long sequence;
  private long dueNanos;
  private boolean isRemoved;

  private List<ScrapeCacheEntry> last = new ArrayList<>();
  private List<ScrapeCacheEntry> current = new ArrayList<>();

  /** The positions in the previous scrape; built only when a sample is out of order. */
  private final Map<ScrapeCacheEntry.Key, Integer> positions = new HashMap<>();

  private int next;
  private boolean isStale;
  private long atMillis;
  private int samples;
  private int samplesKept;
  private int seriesAdded;
  private TargetStatus.@Nullable Scrape lastScrape;

  /** Relabeled samples wait here, because one invalid series fails the whole scrape. */
  private final List<Pending> pending = new ArrayList<>();

  private record Pending(StoredSeries series, double value) {}

  private boolean isInvalid;

  /** Which metrics are read; null for all. */
  private final @Nullable ScrapeDemand isRead;

  /** Whether a whole page has shown which metrics the target has. */
  private boolean hasShownMetrics;

  /** Which metrics get no staleness markers. */
  private final Predicate<String> lingers;

  private final List<ScrapeCacheEntry> created = new ArrayList<>();

  private final Set<String> droppedMetrics = new TreeSet<>();

  TargetLoop(
      ScrapeTarget target,
      TimeSeriesStore store,
      ScrapeSettings settings,
      long sequence,
      @Nullable ScrapeDemand isRead,
      Predicate<String> lingers) {
    this.lingers = lingers;
    this.isRead = isRead;
    this.target = target;
    this.store = store;
    this.config = target.configOr(settings);
    this.sequence = sequence;
    this.labeler =
        new SeriesLabeler(target.labels(), settings.normalizesBounds(), config.honorLabels());
    this.report = new ScrapeReport(target.labels(), store);
  }

  long dueNanos() {
    return dueNanos;
  }

  void setDueNanos(long nanos) {
    dueNanos = nanos;
  }

  /** Breaks ties between targets that are due at once. */
  long sequence() {
    return sequence;
  }

  void markRemoved() {
    isRemoved = true;
  }

  /** Cancels a pending removal when a target with the same labels is added. */
  void replaceTarget(ScrapeTarget successor) {
    target = successor;
    isRemoved = false;
  }

  TargetConfig config() {
    return config;
  }

  /** The metrics of which relabeling has dropped or renamed a series. */
  Set<String> droppedMetrics() {
    return droppedMetrics;
  }

  TargetStatus status() {
    return new TargetStatus(target.labels(), lastScrape, config);
  }

  boolean isRemoved() {
    return isRemoved;
  }

  /** Scrapes the target, and stores its samples and the scrape's report. */
  void scrape(long nowMillis) {
    atMillis = nowMillis;
    samples = 0;
    samplesKept = 0;
    seriesAdded = 0;
    ScrapeAnswer response = target.request().get();
    boolean isInTime = response.afterNanos() <= config.timeoutNanos();
    boolean isUp = response.isPageWithin(config.timeoutNanos()) && collect();
    if (!isUp) {
      markAllStale();
    }
    long waitedNanos = Math.min(response.afterNanos(), config.timeoutNanos());
    Kind outcome = response.kind() == Kind.PAGE && !isUp ? Kind.REFUSAL : response.kind();
    lastScrape = new TargetStatus.Scrape(atMillis, waitedNanos, isInTime ? outcome : Kind.SILENCE);
    report.write(
        atMillis, isUp, (double) waitedNanos / SimTime.SECOND, samples, samplesKept, seriesAdded);
  }

  /** Marks every series of the target as stale, including those of the report. */
  void end(long nowMillis) {
    atMillis = nowMillis;
    markAllStale();
    report.end(atMillis);
  }

  /** Returns whether all series were valid and have been stored. */
  private boolean collect() {
    if (isStale) {
      last.forEach(each -> each.refresh(store));
    }
    next = 0;
    positions.clear();
    current.clear();
    pending.clear();
    created.clear();
    isInvalid = false;
    target.exporter().collect(this);
    if (isInvalid) {
      return false;
    }
    pending.forEach(each -> store.offer(each.series(), atMillis, each.value()));
    if (isRead != null) {
      created.forEach(each -> each.dropUnread(isRead));
    }
    if (!isStale) {
      markVanishedStale();
    }
    isStale = false;
    hasShownMetrics |= samples > 0;
    List<ScrapeCacheEntry> old = last;
    last = current;
    current = old;
    return true;
  }

  private void markVanishedStale() {
    if (positions.isEmpty() && current.size() == last.size()) {
      return;
    }
    last.forEach(this::markStale);
  }

  private void markStale(ScrapeCacheEntry entry) {
    if (!lingers.test(entry.name())) {
      entry.add(store, atMillis, Samples.STALE);
    }
  }

  /** Marks the series of the last successful scrape as stale, once. */
  private void markAllStale() {
    if (!isStale) {
      last.forEach(this::markStale);
      isStale = true;
    }
  }

  @Override
  public boolean needsAny(List<Metric> metrics) {
    if (isRead == null || !hasShownMetrics || config.metricRelabeling().isPresent()) {
      return true;
    }
    for (Metric each : metrics) {
      if (isRead.reads(each)) {
        return true;
      }
    }
    return false;
  }

  /** Relabeling can give any sample a name that is read. */
  private boolean skips(Metric metric) {
    return isRead != null && config.metricRelabeling().isEmpty() && !isRead.admits(metric);
  }

  @Override
  public void sample(Metric metric, Labels labels, double value) {
    put(skips(metric) ? null : find(metric, labels, NO_BOUNDS).series(0), value);
  }

  @Override
  public void histogram(
      Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
    if (skips(metric)) {
      samples += counts.length + 2;
      return;
    }
    ScrapeCacheEntry entry = find(metric, labels, upperBounds);
    long total = 0;
    for (int i = 0; i < counts.length; i++) {
      total += counts[i];
      put(entry.series(i), (double) total);
    }
    put(entry.series(counts.length), sum);
    put(entry.series(counts.length + 1), (double) total);
  }

  private void put(@Nullable StoredSeries series, double value) {
    samples++;
    if (series == null) {
      return;
    }
    samplesKept++;
    if (config.metricRelabeling().isPresent()) {
      pending.add(new Pending(series, value));
    } else {
      store.offer(series, atMillis, value);
    }
  }

  private ScrapeCacheEntry find(Metric metric, Labels labels, double[] bounds) {
    ScrapeCacheEntry found = next < last.size() ? last.get(next) : null;
    if (found == null || !found.matches(metric, labels, bounds)) {
      found = findByKey(metric, labels, bounds);
    } else {
      next++;
    }
    current.add(found);
    return found;
  }

  private ScrapeCacheEntry findByKey(Metric metric, Labels labels, double[] bounds) {
    if (positions.isEmpty()) {
      for (int i = 0; i < last.size(); i++) {
        positions.put(last.get(i).key(), i);
      }
    }
    Integer position = positions.get(new ScrapeCacheEntry.Key(metric.name(), labels));
    if (position != null && last.get(position).matches(metric, labels, bounds)) {
      next = position + 1;
      return last.get(position);
    }
    return createEntry(metric, labels, bounds);
  }

  private ScrapeCacheEntry createEntry(Metric metric, Labels labels, double[] bounds) {
    List<Labels> all = labeler.of(metric, labels, bounds);
    store.declare(metric);
    @Nullable StoredSeries[] series = new StoredSeries[all.size()];
    for (int i = 0; i < series.length; i++) {
      Labels relabeled = relabel(all.get(i));
      if (!relabeled.metric().equals(all.get(i).metric())) {
        droppedMetrics.add(all.get(i).metric());
      }
      if (!relabeled.isEmpty()) {
        series[i] = store.series(relabeled);
        seriesAdded++;
      }
    }
    ScrapeCacheEntry entry = new ScrapeCacheEntry(metric, labels, bounds, series);
    created.add(entry);
    return entry;
  }

  private Labels relabel(Labels labels) {
    if (isInvalid) {
      return Labels.EMPTY;
    }
    try {
      return config.relabel(labels);
    } catch (IllegalArgumentException e) {
      isInvalid = true;
      return Labels.EMPTY;
    }
  }
}
