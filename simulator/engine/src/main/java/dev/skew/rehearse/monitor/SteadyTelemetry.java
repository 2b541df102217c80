package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.history.HealthyMotion;
import dev.skew.observe.history.SeriesTail;
import dev.skew.observe.history.SeriesTail.Course;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out whether the series of a run in progress are in a steady state, and continues them. */
public final class SteadyTelemetry {

  /** A shorter tail holds too few restarts to show the rhythm of a loop. */
  private static final long MIN_LOOP_MILLIS = Duration.ofMinutes(4).toMillis();

  /**
   * The last part of a run so far, in milliseconds since its start.
   *
   * @param lengthMillis an even multiple of every scrape interval
   */
  public record Tail(long endMillis, long lengthMillis) {}

  private final Monitoring monitoring;
  private final Predicate<String> isRead;
  private final long jobCycleMillis;
  private final Map<String, Long> scrapeMillisByJob;
  private final Map<String, HealthyMotion> motions;

  /** The metrics of scheduled jobs, which repeat with the cycle of the jobs. */
  private final Set<String> scheduled = new TreeSet<>();

  /**
   * Call it once the run has begun.
   *
   * @param isRead selects the metrics that matter
   * @param scrapeMillisByJob from {@link RunCoverage#scrapeMillisByJob}
   * @param jobCycleMillis after which all scheduled jobs and scrapes repeat; 0 without jobs
   */
  public SteadyTelemetry(
      Monitoring monitoring,
      Calibration healthy,
      Predicate<String> isRead,
      Map<String, Long> scrapeMillisByJob,
      long jobCycleMillis) {
    this.monitoring = monitoring;
    this.isRead = isRead;
    this.jobCycleMillis = jobCycleMillis;
    this.scrapeMillisByJob = scrapeMillisByJob;
    this.motions = HealthyMotion.in(healthy.runs().get(0), isRead);
    if (jobCycleMillis > 0) {
      monitoring.listed().forEach(this::addScheduledMetrics);
    }
  }

  private void addScheduledMetrics(Candidate target) {
    Exporter schedule = sink -> target.endpoint().schedule().collect(monitoring.millisAt(0), sink);
    BoundSeries.listed(schedule, monitoring.profile().mode()).stream()
        .map(Labels::metric)
        .filter(isRead)
        .forEach(scheduled::add);
  }

  /**
   * Whether each scheduled job has had its turn between two times of the run. A job that no longer
   * reports anything is given a whole cycle.
   */
  public boolean haveJobsRun(long sinceMillis, long nowMillis) {
    if (nowMillis - sinceMillis >= jobCycleMillis) {
      return true;
    }
    long since = sinceEpoch(sinceMillis);
    Tail twoCycles = new Tail(nowMillis, 2 * jobCycleMillis);
    return scheduled.stream()
        .flatMap(
            name ->
                select(monitoring.series(), List.of(LabelMatcher.equal(Labels.NAME, name)))
                    .stream())
        .map(series -> tailOf(series.labels(), samplesOf(series), twoCycles))
        .allMatch(
            each -> each.changesBetween(since, Long.MAX_VALUE) || !each.changesBetween(0, since));
  }

  /** Whether repeating a tail would continue every series that is read. */
  public boolean isSteady(Tail tail) {
    noteDeclaredCounters();
    Set<Course> courses = EnumSet.noneOf(Course.class);
    for (Series each : select(monitoring.series().withoutHistory(), List.of())) {
      String name = each.labels().metric();
      if (isRead.test(name) && !scheduled.contains(name)) {
        Course course = tailOf(each.labels(), samplesOf(each), tail).course();
        if (course == Course.CHANGING) {
          return false;
        }
        courses.add(course);
      }
    }
    // In a loop, the counters of rare events are not reset every time.
    return courses.contains(Course.LOOPING)
        ? tail.lengthMillis() >= MIN_LOOP_MILLIS
        : !courses.contains(Course.INTERRUPTED);
  }

  /** A fault can add counters that the healthy run did not have. */
  private void noteDeclaredCounters() {
    for (Metric each : monitoring.series().metrics()) {
      if (each.type() == Metric.Type.COUNTER) {
        motions.putIfAbsent(each.name(), HealthyMotion.COUNTER);
      } else if (each.type() == Metric.Type.HISTOGRAM) {
        Stream.of("_bucket", "_sum", "_count")
            .forEach(suffix -> motions.put(each.name() + suffix, HealthyMotion.COUNTER));
      }
    }
  }

  /** Continues the series of a run that ended with a steady tail, up to a later time of the run. */
  public RunTelemetry.Continuation continuation(Tail tail, long untilMillis) {
    Tail cycle = new Tail(tail.endMillis(), jobCycleMillis);
    return (labels, samples) ->
        tailOf(labels, samples, scheduled.contains(labels.metric()) ? cycle : tail)
            .repeatUntil(sinceEpoch(untilMillis), samples);
  }

  private SeriesTail tailOf(Labels labels, Samples samples, Tail tail) {
    long usualScrapeMillis = monitoring.scrapeSettings().intervalNanos() / SimTime.MILLISECOND;
    return new SeriesTail(
        samples,
        motions.getOrDefault(labels.metric(), HealthyMotion.CONSTANT),
        sinceEpoch(tail.endMillis()),
        tail.lengthMillis(),
        scrapeMillisByJob.getOrDefault(labels.get("job"), usualScrapeMillis));
  }

  private long sinceEpoch(long millis) {
    return monitoring.millisAt(0) + millis;
  }

  private static List<Series> select(SeriesSource source, List<LabelMatcher> matchers) {
    return source.select(matchers, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private static Samples samplesOf(Series series) {
    return Samples.of(series, Long.MIN_VALUE, Long.MAX_VALUE);
  }
}
