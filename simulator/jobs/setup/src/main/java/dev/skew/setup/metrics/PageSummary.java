package dev.skew.setup.metrics;

import dev.skew.observe.exposition.PageReader;
import dev.skew.observe.telemetry.Labels;
import dev.skew.setup.metrics.Timeline.Span;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reduces a page, a dump or the samples of a server to one rate or count for each series. */
public final class PageSummary implements PageReader.Sink {

  /** Counts over a shorter time give no rate. */
  private static final double MIN_SECONDS = 10;

  /** A program gets a note if it has samples for less than this share of the window. */
  private static final double MIN_OBSERVED_SHARE = 0.85;

  /** The targets of a program are counted this many times, at this interval before the end. */
  private static final int TARGET_COUNTS = 9;

  private static final int TARGET_COUNT_INTERVAL_SECONDS = 30;

  private static final List<String> TARGET = List.of("instance", "pod", "exported_instance");

  /** The series of a program, and the times at which each of its targets was seen. */
  private record Group(
      Map<Labels, Timeline> counters, Map<Labels, DoubleSummaryStatistics> targets) {}

  /** Where the samples of a series go. */
  private record Entry(Timeline counter, DoubleSummaryStatistics target) {}

  private final Measurements into;
  private final String name;
  private final OptionalDouble nowSeconds;
  private final Map<Program, Group> groups = new LinkedHashMap<>();
  private final Map<Labels, Entry> entries = new LinkedHashMap<>();
  private final DoubleSummaryStatistics times = new DoubleSummaryStatistics();
  private double uptimeSeconds;

  /**
   * Starts a summary.
   *
   * @param name the name of the program, unless the series have a job
   * @param nowSeconds when the page was fetched, if that is known
   */
  public PageSummary(Measurements into, String name, OptionalDouble nowSeconds) {
    this.into = into;
    this.name = name;
    this.nowSeconds = nowSeconds;
  }

  /**
   * Summarizes a saved page, which is named after its program, as in {@code orders-metrics.txt}.
   */
  public static PageSummary ofFile(Measurements into, String file) {
    String name =
        file.replaceFirst(".*[/\\\\]", "")
            .replaceFirst("\\..*", "")
            .replaceAll("[-_]?metrics[-_]?", "");
    return new PageSummary(
        into, name.matches("|\\d+|stdin") ? "web" : name, OptionalDouble.empty());
  }

  @Override
  public void type(String family, String type) {
    into.declare(family, type);
  }

  @Override
  public void sample(Labels series, double value, double seconds) {
    Entry entry = entries.get(series);
    if (entry == null) {
      entry = startSeries(series, value, seconds);
    } else if (Double.isFinite(value)) {
      entry.counter.add(value, seconds);
    }
    boolean isFailedScrape = isUp(series) && value == 0;
    if (entry != null && !Double.isNaN(seconds) && !isFailedScrape) {
      entry.target.accept(seconds);
      times.accept(seconds);
    }
    readUptime(series, value);
    into.describe(series, value, name);
  }

  /** Returns null for a series whose values do not matter. */
  private @Nullable Entry startSeries(Labels series, double value, double seconds) {
    Optional<Program> program = into.programOf(series, name);
    if (program.isEmpty() || !(isUp(series) || into.isKept(series.metric()))) {
      return null;
    }
    Group group =
        groups.computeIfAbsent(
            program.get(), key -> new Group(new LinkedHashMap<>(), new TreeMap<>()));
    DoubleSummaryStatistics target =
        group.targets.computeIfAbsent(series.keeping(TARGET), key -> new DoubleSummaryStatistics());
    Entry entry = new Entry(new Timeline(value, seconds), target);
    if (!isUp(series)) {
      group.counters.put(series, entry.counter);
    }
    entries.put(series, entry);
    Measurements.requireRoom(entries.size());
    return entry;
  }

  private static boolean isUp(Labels series) {
    return series.metric().equals("up");
  }

  /** Only the page of a single process, whose series have no instance, has one uptime. */
  private void readUptime(Labels series, double value) {
    if (series.metric().equals("process_uptime_seconds") && !series.has("instance")) {
      uptimeSeconds = value;
    } else if (series.metric().equals("process_start_time_seconds") && !series.has("instance")) {
      nowSeconds.ifPresent(now -> uptimeSeconds = now - value);
    }
  }

  public boolean hasRoomFor(int series) {
    return entries.size() + series < Measurements.MAX_SERIES / 2;
  }

  /** A dump gives the mean rates over its time, and a page those since its process started. */
  public void finish() {
    finish(times.getMax() - times.getMin());
  }

  /** Each program gets the mean rates over the part of a window in which it has samples. */
  public void finish(double windowSeconds) {
    groups.forEach(
        (program, group) -> {
          List<Span> observed = Timeline.union(group.counters.values().stream());
          double seconds = Timeline.overlap(observed, times.getMin(), times.getMax());
          program.concurrent = Math.max(program.concurrent, concurrent(group));
          if (seconds >= MIN_SECONDS) {
            addRates(program, group, observed, seconds);
          } else if (!group.counters.isEmpty()) {
            addRatesSinceStart(program, group);
          }
          if (!group.counters.isEmpty()
              && windowSeconds >= MIN_SECONDS
              && seconds < MIN_OBSERVED_SHARE * windowSeconds) {
            into.shortTimes.put(program, seconds);
          }
        });
  }

  /** Without the uptime, the values remain counts, which still give shares and latencies. */
  private void addRatesSinceStart(Program program, Group group) {
    boolean hasUptime = uptimeSeconds >= MIN_SECONDS;
    program.hasRates &= hasUptime;
    double divisor = hasUptime ? uptimeSeconds : 1;
    group.counters.forEach((series, each) -> into.add(program, series, each.lastValue / divisor));
  }

  private void addRates(Program program, Group group, List<Span> observed, double seconds) {
    TreeSet<Double> targetEnds = new TreeSet<>(List.of(Double.NEGATIVE_INFINITY));
    group.targets.values().forEach(each -> targetEnds.add(each.getMax()));
    double totalIncrease =
        group.counters.values().stream().mapToDouble(each -> each.increase(observed)).sum();
    group.counters.forEach(
        (series, counter) -> {
          // A series that appears on a known target began at 0, unless its value is too large for
          // that. A new target counted before its first scrape, but not while its predecessor ran.
          double targetStart = group.targets.getOrDefault(series.keeping(TARGET), times).getMin();
          boolean beganAtZero =
              targetStart < counter.start
                  && Timeline.overlap(observed, counter.start - 1, counter.start) > 0
                  && counter.firstValue <= totalIncrease;
          double since =
              beganAtZero ? counter.start : targetEnds.headSet(counter.start, true).last();
          double count =
              counter.increase(observed)
                  + counter.margins(observed, since)
                  + (beganAtZero ? counter.firstValue : 0);
          into.add(program, series.without(TARGET), count / seconds);
        });
  }

  /** The median number of targets in the last minutes, since a rollout adds some for a while. */
  private static int concurrent(Group group) {
    double end = group.targets.values().stream().mapToDouble(each -> each.getMax()).max().orElse(0);
    int[] counts =
        IntStream.rangeClosed(1, TARGET_COUNTS)
            .mapToDouble(i -> end - TARGET_COUNT_INTERVAL_SECONDS * i)
            .mapToInt(at -> targetsAt(group, at))
            .filter(count -> count > 0)
            .sorted()
            .toArray();
    return counts.length == 0 ? 0 : counts[counts.length / 2];
  }

  private static int targetsAt(Group group, double seconds) {
    return (int)
        group.targets.values().stream()
            .filter(seen -> seen.getMin() <= seconds && seconds < seen.getMax())
            .count();
  }
}
