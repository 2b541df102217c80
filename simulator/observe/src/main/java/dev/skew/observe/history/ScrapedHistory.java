package dev.skew.observe.history;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The scraped series of a run, preceded by healthy history. */
public final class ScrapedHistory implements SeriesSource {

  private static final int SERIES_BYTES = 250;

  /** The metrics that show a restart even if no counter that is read has counted anything. */
  private static final Pattern SHOWS_RESTART =
      Pattern.compile("process_(cpu|start)|uptime|boot_time");

  /** Why a metric would get a past if only some do. */
  private enum Need {
    READ,
    SHOWS_RESTART,
    NONE
  }

  private final Seams store;
  private final HealthyRun own;
  private final List<HealthyRun> byLoad;
  private final Resampling resampling;
  private final long firstMillis;
  private final PastIndex index = new PastIndex();
  private final Set<Labels> added = new HashSet<>(); // never iterated
  private final IdentityHashMap<ScrapeTarget, List<MetricHistory>> pasts =
      new IdentityHashMap<>(); // never iterated
  private Optional<Predicate<String>> demand = Optional.empty();
  private final Map<Metric, Need> needs = new HashMap<>(); // never iterated
  private long joinMillis;
  private long estimatedBytes;

  /**
   * @param runs complete runs; the first has the start time and seed of the real run, and so equals
   *     it until they join. History is drawn from the longest ones, which have distinct loads
   * @param load the load at a time since the epoch
   */
  public ScrapedHistory(
      SeriesSource store,
      List<HealthyRun> runs,
      long lengthMillis,
      LongToDoubleFunction load,
      Seed seed) {
    this.store = new Seams(store);
    this.own = runs.get(0);
    int longest = runs.stream().mapToInt(HealthyRun::slots).max().orElseThrow();
    this.byLoad =
        runs.stream()
            .filter(each -> each.slots() == longest)
            .sorted(Comparator.comparingDouble(HealthyRun::load))
            .toList();
    this.firstMillis = own.startMillis() - lengthMillis;

    this.joinMillis = own.millisAt(HealthyRun.JOIN);
    // Processes are older than history, so that no window sees a counter at zero.
    long slots = (joinMillis - firstMillis + HealthyRun.WARM_UP_MILLIS) / HealthyRun.SLOT_MILLIS;
    this.resampling = new Resampling(own, byLoad, Math.toIntExact(slots), load, seed);
    this.estimatedBytes =
        resampling.estimatedBytes() + runs.stream().mapToLong(HealthyRun::estimatedBytes).sum();
  }

  /** Gives a past only to the metrics that are read. Call it before any target is added. */
  public void restrictTo(Predicate<String> isRead) {
    demand = Optional.of(isRead);
  }

  /**
   * Adds the past of a target, if it was always up in the healthy run. A successor with the same
   * identity has none.
   *
   * @param clock the time of the current scrape, since the epoch
   * @return the target to scrape instead, which continues that past
   */
  public ScrapeTarget add(
      ScrapeTarget target, ScheduledMetrics schedule, Scraper scraper, LongSupplier clock) {
    addPast(target, schedule, scraper, false).ifPresent(metrics -> pasts.put(target, metrics));
    return continuing(target, target.exporter(), clock);
  }

  /**
   * Continues the past of a target that was added, if it has one. Each scraper needs its own
   * result, which detects restarts by comparing scrapes.
   */
  public ScrapeTarget continuing(ScrapeTarget target, Exporter live, LongSupplier clock) {
    List<MetricHistory> metrics = pasts.get(target);
    if (metrics == null) {
      return target.withExporter(live);
    }
    ScrapeAnswer answer = Objects.requireNonNull(own.targets().get(target.identity())).answer();
    Exporter continued =
        demand.isPresent() && metrics.isEmpty()
            ? live
            : new ContinuedExporter(live, metrics, own, clock, () -> joinMillis);
    return new ScrapeTarget(
        target.labels(),
        continued,
        () -> clock.getAsLong() < joinMillis ? answer : target.request().get(),
        target.config());
  }

  /**
   * Adds the past of a target that is scraped as it is. Only the readers of this source see the
   * past, and the run as its continuation.
   */
  public void addBehind(ScrapeTarget target, ScheduledMetrics schedule, Scraper scraper) {
    addPast(target, schedule, scraper, /* hasSeams= */ true);
  }

  private Optional<List<MetricHistory>> addPast(
      ScrapeTarget target, ScheduledMetrics schedule, Scraper scraper, boolean hasSeams) {
    HealthyRun.Target healthy = own.targets().get(target.identity());
    if (healthy == null || !healthy.isAlwaysUp() || !added.add(target.identity())) {
      return Optional.empty();
    }
    List<MetricHistory> metrics = new ArrayList<>();
    for (Reading reading : needed(healthy.readings().values(), target)) {
      MetricHistory metric = historyOf(reading, target.identity(), schedule);
      if (metric.behavior() == Behavior.CUMULATIVE || reading.isUsual()) {
        metrics.add(metric);
      }
    }
    tieSummaries(metrics);
    try {
      addSeries(target, metrics, healthy.answer(), scraper, hasSeams);
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // Relabeling fails every scrape.
    }
    return Optional.of(metrics);
  }

  private Collection<Reading> needed(Collection<Reading> all, ScrapeTarget target) {
    if (demand.isEmpty() || target.config().orElseThrow().metricRelabeling().isPresent()) {
      return all;
    }
    List<Reading> needed = all.stream().filter(each -> needOf(each) != Need.NONE).toList();
    return needed.stream().anyMatch(each -> needOf(each) == Need.READ) ? needed : List.of();
  }

  private Need needOf(Reading reading) {
    return needs.computeIfAbsent(
        reading.metric(),
        metric -> {
          if (metric.sampleNames().stream().anyMatch(demand.orElseThrow())) {
            return Need.READ;
          }
          return SHOWS_RESTART.matcher(metric.name()).find() ? Need.SHOWS_RESTART : Need.NONE;
        });
  }

  /** Ends history at a time since the epoch, if it still replaces the boot then. */
  public void joinBy(long atMillis) {
    joinMillis = Math.min(joinMillis, atMillis);
  }

  private MetricHistory historyOf(Reading reading, Labels identity, ScheduledMetrics schedule) {
    List<Optional<Reading>> readings =
        byLoad.stream().map(run -> run.reading(identity, reading.key())).toList();
    return new MetricHistory(reading, own, readings, resampling, schedule);
  }

  private static void tieSummaries(List<MetricHistory> metrics) {
    Map<Reading.Key, MetricHistory> byKey = new HashMap<>();
    metrics.forEach(each -> byKey.put(each.reading().key(), each));
    for (MetricHistory each : metrics) {
      Reading reading = each.reading();
      String name = reading.metric().name();
      if (name.endsWith("_sum") && !reading.isHistogram()) {
        String countName = name.substring(0, name.lastIndexOf('_')) + "_count";
        Optional.ofNullable(byKey.get(new Reading.Key(countName, reading.labels())))
            .ifPresent(each::tieSumTo);
      }
    }
  }

  private void addSeries(
      ScrapeTarget target,
      List<MetricHistory> metrics,
      ScrapeAnswer answer,
      Scraper scraper,
      boolean hasSeams) {
    long interval = target.config().orElseThrow().intervalNanos() / SimTime.MILLISECOND;
    long next = scraper.firstScrapeMillis(target);
    if (hasSeams) {
      next -= Math.floorDiv(next - joinMillis, interval) * interval;
    }
    BiConsumer<RegularPast, Behavior> join = hasSeams ? store::add : (past, behavior) -> {};
    int count = (int) Math.min((next - firstMillis) / interval, Integer.MAX_VALUE / 2);
    RegularPast.Times times = new RegularPast.Times(next - count * interval, interval, count);

    List<Series> kept = new ArrayList<>();
    int scraped = 0;
    for (MetricHistory metric : metrics) {
      Reading reading = metric.reading();
      List<Labels> names =
          scraper.storedAs(target, reading.metric(), reading.labels(), reading.bounds());
      List<LongToDoubleFunction> values = metric.series();
      boolean neverFalls = metric.behavior() != Behavior.FLUCTUATING;
      for (int i = 0; i < names.size(); i++) {
        if (!names.get(i).isEmpty()) {
          RegularPast past = new RegularPast(names.get(i), times, values.get(i), neverFalls);
          kept.add(past);
          join.accept(past, metric.behavior());
        }
      }
      scraped += names.size();
      estimatedBytes += metric.estimatedBytes() + (long) SERIES_BYTES * names.size();
    }

    Map<Labels, Double> report = Scraper.report(target, answer, scraped, kept.size());
    LongSupplier end = new FirstSample(report.keySet().iterator().next());
    kept.forEach(each -> index.add(each, end));
    report.forEach(
        (labels, value) -> {
          RegularPast past = new RegularPast(labels, times, at -> value, /* neverFalls= */ true);
          index.add(past, end);
          join.accept(past, Behavior.FLUCTUATING);
        });
  }

  /** The time of the first stored sample of a series that every scrape of a target writes. */
  private final class FirstSample implements LongSupplier {
    private final Labels labels;
    private long millis = PastIndex.PENDING;

    FirstSample(Labels labels) {
      this.labels = labels;
    }

    @Override
    public long getAsLong() {
      if (millis == PastIndex.PENDING) {
        List<LabelMatcher> name = List.of(LabelMatcher.equal(Labels.NAME, labels.metric()));
        Samples samples = new Samples();
        store.select(name, Long.MIN_VALUE, Long.MAX_VALUE).stream()
            .filter(each -> each.labels().equals(labels))
            .forEach(each -> each.read(Long.MIN_VALUE, Long.MAX_VALUE, samples));
        millis = samples.isEmpty() ? PastIndex.PENDING : samples.millisAt(0);
      }
      return millis;
    }
  }

  /** When history begins, since the epoch. */
  public long firstMillis() {
    return firstMillis;
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    List<Series> stored = store.select(matchers, fromMillis, toMillis);
    return fromMillis > joinMillis || toMillis < firstMillis
        ? stored
        : index.prependTo(stored, matchers);
  }

  public long estimatedBytes() {
    return estimatedBytes;
  }
}
