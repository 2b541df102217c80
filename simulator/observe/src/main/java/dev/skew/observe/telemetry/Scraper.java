package dev.skew.observe.telemetry;

import dev.skew.kernel.Fnv;
import dev.skew.kernel.SimTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scrapes targets into a store in virtual time, as Prometheus does ({@code scrape/scrape.go}). The
 * caller drives it and it schedules no events, so monitoring does not change a run.
 */
public final class Scraper {

  public static final Metric UP =
      Metric.gauge("up", "Whether the last scrape of the target succeeded.");

  private final TimeSeriesStore store;
  private final ScrapeSettings settings;
  private final long startMillis;
  private final Map<Labels, TargetLoop> loops = new HashMap<>();
  private final PriorityQueue<TargetLoop> due =
      new PriorityQueue<>(
          Comparator.comparingLong(TargetLoop::dueNanos).thenComparingLong(TargetLoop::sequence));
  private long added;
  private @Nullable ScrapeDemand isRead;
  private Set<String> lingering = Set.of(); // never iterated

  /**
   * Creates a scraper without targets.
   *
   * @param startMillis the time at virtual time zero, since the epoch
   */
  public Scraper(TimeSeriesStore store, ScrapeSettings settings, long startMillis) {
    this.store = store;
    this.settings = settings;
    this.startMillis = startMillis;
  }

  /**
   * Stores only the first sample of each series whose name nothing reads, which still shows that it
   * exists. Call it before any target is added.
   */
  public void restrictTo(Predicate<String> demand) {
    // These metrics count all samples of a scrape.
    if (Stream.of(
            "scrape_samples_scraped",
            "scrape_samples_post_metric_relabeling",
            "scrape_series_added")
        .noneMatch(demand)) {
      isRead = new ScrapeDemand(demand);
    }
  }

  /** Once it is restricted, stores only the first series of each metric that nothing reads. */
  public void keepOnlyNamesOfUnread() {
    if (isRead != null) {
      isRead.keepOnlyNames();
    }
  }

  /** The metrics that it is restricted to; empty if it stores all. */
  public Optional<Predicate<String>> demand() {
    return Optional.ofNullable(isRead);
  }

  /**
   * Sets the metrics whose series get no staleness marker when they leave a page. Prometheus treats
   * samples with their own timestamps in this way, unless {@code track_timestamps_staleness} is
   * set.
   */
  public void setLingering(Set<String> metrics) {
    lingering = metrics;
  }

  /**
   * Starts scraping a target, at its own offset within the interval.
   *
   * @throws IllegalArgumentException if a target with the same labels exists
   */
  public void add(ScrapeTarget target, long nowNanos) {
    TargetLoop existing = loops.get(target.identity());
    if (existing != null) {
      if (!existing.isRemoved()) {
        throw new IllegalArgumentException("target " + target.labels() + " already exists");
      }
      if (existing.status().labels().equals(target.labels())) {
        existing.replaceTarget(target);
        return;
      }
      existing.end(startMillis + nowNanos / SimTime.MILLISECOND);
      due.remove(existing);
    }
    TargetLoop loop =
        new TargetLoop(target, store, settings, added++, isRead, name -> lingering.contains(name));
    loop.setDueNanos(firstAfter(nowNanos, loop.config()));
    loops.put(target.identity(), loop);
    due.add(loop);
  }

  /**
   * Removes a target. Its series are marked stale at its next scrape time.
   *
   * @throws IllegalArgumentException if no target has these labels
   */
  public void remove(Labels target) {
    TargetLoop loop = loops.get(target);
    if (loop == null || loop.isRemoved()) {
      throw new IllegalArgumentException("unknown target " + target);
    }
    loop.markRemoved();
  }

  /** Returns when the next scrape is due, or {@link Long#MAX_VALUE} if there are no targets. */
  public long nextScrapeNanos() {
    TargetLoop next = due.peek();
    return next == null ? Long.MAX_VALUE : next.dueNanos();
  }

  /**
   * Runs the due scrapes in order. Exporters read current state, so call it at the time that {@link
   * #nextScrapeNanos} returned.
   */
  public void scrape(long nowNanos) {
    while (nextScrapeNanos() <= nowNanos) {
      TargetLoop loop = due.remove();
      long atMillis = startMillis + loop.dueNanos() / SimTime.MILLISECOND;
      if (loop.isRemoved()) {
        loop.end(atMillis);
        loops.remove(loop.config().identity());
      } else {
        loop.scrape(atMillis);
        loop.setDueNanos(loop.dueNanos() + loop.config().intervalNanos());
        due.add(loop);
      }
    }
  }

  /** Omits the due scrapes, as a server that is down does. It writes no staleness markers. */
  public void skip(long nowNanos) {
    while (nextScrapeNanos() <= nowNanos) {
      TargetLoop loop = due.remove();
      loop.setDueNanos(loop.dueNanos() + loop.config().intervalNanos());
      due.add(loop);
    }
  }

  /** Returns the status of every target, sorted by labels. */
  public List<TargetStatus> targets() {
    return loops.values().stream()
        .filter(loop -> !loop.isRemoved())
        .sorted(Comparator.comparingLong(TargetLoop::sequence))
        .map(TargetLoop::status)
        .sorted(Comparator.comparing(TargetStatus::labels))
        .toList();
  }

  /** The series as they would be stored if the target exposed them, without dropped ones. */
  public List<Labels> storedAs(ScrapeTarget target, List<Labels> exposed) {
    TargetConfig config = target.configOr(settings);
    SeriesLabeler names = labeler(target);
    try {
      return exposed.stream()
          .map(series -> names.seriesLabels(series.metric(), series))
          .map(config::relabel)
          .filter(series -> !series.isEmpty())
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of(); // The scrape would fail.
    }
  }

  /**
   * The series of a sample, or of the buckets, sum and count of a histogram, as they would be
   * stored. Dropped ones are empty.
   *
   * @throws IllegalArgumentException if relabeling would fail the scrape
   */
  public List<Labels> storedAs(ScrapeTarget target, Metric metric, Labels labels, double[] bounds) {
    return labeler(target).of(metric, labels, bounds).stream()
        .map(target.configOr(settings)::relabel)
        .toList();
  }

  /** Scrapes a target now, but stores nothing. Empty if the scrape fails. */
  public Optional<List<ScrapedSample>> preview(ScrapeTarget target) {
    if (!target.responds()) {
      return Optional.empty();
    }
    ScrapePreview preview = new ScrapePreview(labeler(target), target.configOr(settings));
    target.exporter().collect(preview);
    return preview.relabeled();
  }

  private SeriesLabeler labeler(ScrapeTarget target) {
    return new SeriesLabeler(
        target.labels(), settings.normalizesBounds(), target.configOr(settings).honorLabels());
  }

  /** The series that describe a successful scrape without new series, such as {@code up}. */
  public static Map<Labels, Double> report(
      ScrapeTarget target, ScrapeAnswer answer, int samples, int kept) {
    return ScrapeReport.ofSuccess(
        target.labels(), (double) answer.afterNanos() / SimTime.SECOND, samples, kept);
  }

  /** When a target that is added at virtual time zero is first scraped, since the epoch. */
  public long firstScrapeMillis(ScrapeTarget target) {
    return startMillis + firstAfter(0, target.configOr(settings)) / SimTime.MILLISECOND;
  }

  /** The scraped metrics of which relabeling has left no series, sorted by name. */
  public List<String> droppedMetrics() {
    return loops.values().stream()
        .flatMap(loop -> loop.droppedMetrics().stream())
        .distinct()
        .filter(
            name ->
                store
                    .select(
                        List.of(LabelMatcher.equal(Labels.NAME, name)),
                        Long.MIN_VALUE,
                        Long.MAX_VALUE)
                    .isEmpty())
        .sorted()
        .toList();
  }

  /** Scrape offsets are aligned to the epoch, regardless of when the server started. */
  private long firstAfter(long nowNanos, TargetConfig target) {
    long intervalMillis = target.intervalNanos() / SimTime.MILLISECOND;
    long offset = Math.floorMod(hash(target.identity()) ^ settings.offsetSeed(), intervalMillis);
    long nowMillis = startMillis + Math.floorDiv(nowNanos, SimTime.MILLISECOND);
    long wait = Math.floorMod(offset - nowMillis - 1, intervalMillis) + 1;
    return (nowMillis - startMillis + wait) * SimTime.MILLISECOND;
  }

  /** FNV-1a over names and values, which spreads similar labels. */
  private static long hash(Labels labels) {
    return Fnv.of(labels.toString());
  }
}
