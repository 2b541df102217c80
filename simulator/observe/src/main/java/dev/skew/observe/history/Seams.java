package dev.skew.observe.history;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The stored series of a run as the continuation of a past that was added afterwards: without the
 * samples of the boot, and with counters and start times that carry on from that past.
 */
final class Seams implements SeriesSource {

  /** A start time this recent belongs to a new process. */
  private static final double RECENT_SECONDS = 120;

  /**
   * Where a series of the run takes over.
   *
   * @param expected the value that the past would have had then
   */
  private record Seam(long atMillis, double expected, Behavior behavior) {}

  private final SeriesSource store;
  private final Map<Labels, Seam> seams = new HashMap<>(); // never iterated

  Seams(SeriesSource store) {
    this.store = store;
  }

  /** Lets the series with the labels of a past, which has at least two samples, continue it. */
  void add(RegularPast past, Behavior behavior) {
    int last = past.size() - 1;
    double expected = 2 * past.valueAt(last) - past.valueAt(last - 1);
    seams.putIfAbsent(past.labels(), new Seam(past.millisAt(last + 1), expected, behavior));
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    return store.select(matchers, fromMillis, toMillis).stream().map(this::continued).toList();
  }

  private Series continued(Series stored) {
    Seam seam = seams.get(stored.labels());
    return seam == null ? stored : new Continued(stored, seam);
  }

  private record Continued(Series stored, Seam seam) implements Series {

    @Override
    public Labels labels() {
      return stored.labels();
    }

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      if (seam.behavior != Behavior.CUMULATIVE && seam.behavior != Behavior.START_TIME) {
        stored.read(Math.max(fromMillis, seam.atMillis), toMillis, into);
        return;
      }
      Samples all = Samples.of(stored, seam.atMillis, toMillis);
      // A counter that the run creates later begins at zero.
      boolean isPresent =
          !all.isEmpty() && all.millisAt(0) == seam.atMillis && !Samples.isStale(all.valueAt(0));
      double last = isPresent ? all.valueAt(0) : 0;
      double offset = isPresent || seam.behavior == Behavior.CUMULATIVE ? seam.expected - last : 0;
      for (int i = 0; i < all.size(); i++) {
        double value = all.valueAt(i);
        if (!Samples.isStale(value)) {
          offset = hasRestarted(last, value, all.millisAt(i)) ? 0 : offset;
          last = value;
          value += offset;
        }
        if (all.millisAt(i) >= fromMillis) {
          into.add(all.millisAt(i), value);
        }
      }
    }

    private boolean hasRestarted(double last, double value, long atMillis) {
      return seam.behavior == Behavior.CUMULATIVE
          ? value < last
          : value > last + 2 && Math.abs(atMillis / 1e3 - value) < RECENT_SECONDS;
    }
  }
}
