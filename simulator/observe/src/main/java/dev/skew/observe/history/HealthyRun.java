package dev.skew.observe.history;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Snapshots of all exporters in a run without faults: one where history joins the real run, one
 * when the cluster has started, and then one at each boundary of the slots that history is drawn
 * from. It is not modified once complete.
 */
public final class HealthyRun {

  /** The resolution of history. Scrapes within a slot are interpolated. */
  public static final long SLOT_MILLIS = 10_000;

  /** When the first slot begins. By then, periodic checks have reported for the first time. */
  static final long WARM_UP_MILLIS = 60_000;

  static final int JOIN = 0;
  static final int STARTED = 1;
  static final int FIRST_SLOT = 2;

  private final long startMillis;
  private final long[] offsetsMillis;
  private final double load;
  private final Map<Labels, Target> targets = new TreeMap<>();
  private int taken;
  private boolean keepsAges;

  // Every run with this history needs them, so they are computed once.
  private long estimatedBytes;
  private List<HealthyRun> backlogRuns = List.of();
  private List<Backlogs.Gauge> backlogs = List.of();

  /**
   * @param startMillis the start of the run, since the epoch
   * @param joinMillis when history ends, from the start
   * @param startedMillis when the cluster has started; not before the join, and within a minute
   * @param load the request rate in any unit, to compare runs at different times of day
   */
  public HealthyRun(long startMillis, long joinMillis, long startedMillis, int slots, double load) {
    this.startMillis = startMillis;
    this.load = load;
    this.offsetsMillis = new long[FIRST_SLOT + slots + 1];
    Arrays.setAll(offsetsMillis, i -> WARM_UP_MILLIS + (i - FIRST_SLOT) * SLOT_MILLIS);
    offsetsMillis[JOIN] = joinMillis;
    offsetsMillis[STARTED] = startedMillis;
    this.taken = joinMillis == 0 ? STARTED : JOIN;
  }

  /** Lets history keep the start times and uptimes of what is older than it. */
  public void keepAges() {
    keepsAges = true;
  }

  boolean keepsAges() {
    return keepsAges;
  }

  /** When the last snapshot of a run with this many slots is due, from its start. */
  public static long durationMillis(int slots) {
    return WARM_UP_MILLIS + slots * SLOT_MILLIS;
  }

  /** When the next snapshot is due, from the start of the run. */
  public long nextMillis() {
    return offsetsMillis[taken];
  }

  public boolean isComplete() {
    return taken == offsetsMillis.length;
  }

  /** Takes the snapshot that is due. */
  public void snapshot(List<ScrapeTarget> listed) {
    for (ScrapeTarget each : listed) {
      targets.computeIfAbsent(each.identity(), identity -> new Target()).scrape(each);
    }
    taken++;
  }

  double load() {
    return load;
  }

  public int slots() {
    return offsetsMillis.length - FIRST_SLOT - 1;
  }

  long startMillis() {
    return startMillis;
  }

  /** The time of a snapshot, since the epoch. */
  long millisAt(int snapshot) {
    return startMillis + offsetsMillis[snapshot];
  }

  /** The targets by identity. */
  Map<Labels, Target> targets() {
    return targets;
  }

  Optional<Reading> reading(Labels identity, Reading.Key key) {
    return Optional.ofNullable(targets.get(identity)).map(target -> target.readings.get(key));
  }

  /** Adds, as never seen, the counters and histograms that only another run has. */
  public void includeCountersOf(HealthyRun other) {
    other.targets.forEach(
        (identity, theirs) -> {
          Target ours = targets.get(identity);
          for (Reading each : theirs.readings.values()) {
            if (ours != null
                && (each.isHistogram() || each.metric().type() == Metric.Type.COUNTER)) {
              ours.reading(each.metric(), each.labels(), each.bounds());
            }
          }
        });
  }

  /** The number of samples and histograms in a snapshot. */
  public int width() {
    return targets.values().stream().mapToInt(target -> target.readings.size()).sum();
  }

  /** The size of a complete run. */
  synchronized long estimatedBytes() {
    if (estimatedBytes == 0) {
      estimatedBytes =
          targets.values().stream()
              .flatMap(target -> target.readings.values().stream())
              .mapToLong(Reading::estimatedBytes)
              .sum();
    }
    return estimatedBytes;
  }

  /** The backlogs of a complete run, with their levels in the runs that history is drawn from. */
  synchronized List<Backlogs.Gauge> backlogsAmong(List<HealthyRun> runs) {
    if (!backlogRuns.equals(runs)) {
      backlogs = Backlogs.gaugesOf(this, runs);
      backlogRuns = runs;
    }
    return backlogs;
  }

  /** The snapshots of one target. */
  final class Target implements MetricSink {
    private static final double[] NO_BOUNDS = {};

    private final Map<Reading.Key, Reading> readings = new LinkedHashMap<>();
    private ScrapeAnswer answer = ScrapeAnswer.SILENCE;
    private int answers;

    private void scrape(ScrapeTarget target) {
      long timeoutNanos = target.config().orElseThrow().timeoutNanos();
      ScrapeAnswer response = target.request().get().withTimeout(timeoutNanos);
      if (response.isPageWithin(timeoutNanos)) {
        answer = response;
        answers += taken >= FIRST_SLOT ? 1 : 0;
        target.exporter().collect(this);
      }
    }

    /** Whether every scrape after the warm-up succeeded. */
    boolean isAlwaysUp() {
      return answers == slots() + 1;
    }

    /** The outcome of the last successful scrape. */
    ScrapeAnswer answer() {
      return answer;
    }

    Map<Reading.Key, Reading> readings() {
      return readings;
    }

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      reading(metric, labels, NO_BOUNDS).set(taken, new double[] {value});
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
      double[] row = new double[counts.length + 1];
      Arrays.setAll(row, i -> i < counts.length ? (double) counts[i] : sum);
      reading(metric, labels, upperBounds).set(taken, row);
    }

    private Reading reading(Metric metric, Labels labels, double[] bounds) {
      return readings.computeIfAbsent(
          new Reading.Key(metric.name(), labels),
          key -> new Reading(metric, labels, bounds, offsetsMillis.length));
    }
  }
}
