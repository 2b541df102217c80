package dev.skew.rehearse.init.metrics;

import dev.skew.observe.exposition.PageReader;
import dev.skew.observe.telemetry.Labels;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;

/** Reduces a page or a dump to one rate or count for each series. */
public final class PageSummary implements PageReader.Sink {

  /** Counts over a shorter time give no rate. */
  private static final double MIN_SECONDS = 10;

  private static final class Counter {
    final Program program;
    double last;
    double increase;

    Counter(Program program, double first) {
      this.program = program;
      this.last = first;
    }
  }

  private final Measurements into;
  private final String name;
  private final OptionalDouble nowSeconds;
  private final Map<Labels, Counter> counters = new LinkedHashMap<>();
  private double first = Double.POSITIVE_INFINITY;
  private double last = Double.NEGATIVE_INFINITY;
  private boolean hasRepeats;
  private double uptimeSeconds;

  /**
   * Starts a summary.
   *
   * @param name of the program, unless the series have a job
   * @param nowSeconds when the page was fetched, if that is known
   */
  public PageSummary(Measurements into, String name, OptionalDouble nowSeconds) {
    this.into = into;
    this.name = name;
    this.nowSeconds = nowSeconds;
  }

  @Override
  public void type(String family, String type) {
    into.declare(family, type);
  }

  @Override
  public void sample(Labels series, double value, double seconds) {
    Counter counter = counters.get(series);
    if (counter != null) {
      counter.increase += value >= counter.last ? value - counter.last : value;
      counter.last = value;
      hasRepeats = true;
    } else {
      into.programOf(series, name)
          .filter(program -> into.isKept(series.metric()))
          .ifPresent(program -> counters.put(series, new Counter(program, value)));
      Measurements.requireRoom(counters.size());
    }
    if (!Double.isNaN(seconds)) {
      first = Math.min(first, seconds);
      last = Math.max(last, seconds);
    }
    if (series.metric().equals("process_uptime_seconds") && !series.has("instance")) {
      uptimeSeconds = value;
    } else if (series.metric().equals("process_start_time_seconds") && !series.has("instance")) {
      nowSeconds.ifPresent(now -> uptimeSeconds = now - value);
    }
  }

  /** A dump gives the mean rates over its time, and a page those since its process started. */
  public void finish() {
    boolean isDump = hasRepeats && last - first >= MIN_SECONDS;
    double seconds = isDump ? last - first : uptimeSeconds;
    counters.forEach(
        (series, counter) -> {
          double count = isDump ? counter.increase : counter.last;
          counter.program.hasRates &= seconds >= MIN_SECONDS;
          into.add(counter.program, series, seconds >= MIN_SECONDS ? count / seconds : count);
        });
  }
}
