package dev.skew.observe.history;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSelection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The past of series, by labels, which precedes their samples in another source. */
final class PastIndex {

  private final Map<String, Map<Labels, Past>> byName = new TreeMap<>();

  /** The time of a first scrape or evaluation that has yet to happen. */
  static final long PENDING = Long.MAX_VALUE;

  private record Past(Series series, LongSupplier endMillis) {}

  /**
   * Adds a series, unless one with the same labels exists.
   *
   * @param endMillis the time of its first scrape or evaluation in the run, or {@link #PENDING}. It
   *     is stale from then on, unless the run continues it.
   */
  void add(Series past, LongSupplier endMillis) {
    byName
        .computeIfAbsent(past.labels().metric(), name -> new TreeMap<>())
        .putIfAbsent(past.labels(), new Past(past, endMillis));
  }

  /** Joins the series that a source has selected with the matching ones of this index. */
  List<Series> prependTo(List<Series> selected, List<LabelMatcher> matchers) {
    List<Past> matching = SeriesSelection.of(byName, matchers);
    if (matching.isEmpty()) {
      return selected;
    }

    Map<Labels, Series> all = new TreeMap<>();
    selected.forEach(each -> all.put(each.labels(), each));
    for (Past past : matching) {
      all.compute(past.series.labels(), (labels, present) -> new Joined(past, present));
    }
    return List.copyOf(all.values());
  }

  private record Joined(Past past, @Nullable Series present) implements Series {
    @Override
    public Labels labels() {
      return past.series.labels();
    }

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      past.series.read(fromMillis, toMillis, into);
      long end = past.endMillis.getAsLong();
      if (end != PENDING && fromMillis <= end && end <= toMillis && !isContinuedBy(end)) {
        into.add(end, Samples.STALE);
      }
      if (present != null) {
        long after = into.isEmpty() ? fromMillis : into.millisAt(into.size() - 1) + 1;
        present.read(Math.max(fromMillis, after), toMillis, into);
      }
    }

    private boolean isContinuedBy(long atMillis) {
      Samples first = new Samples(1);
      if (present != null) {
        present.read(Long.MIN_VALUE, atMillis, first);
      }
      return !first.isEmpty();
    }
  }
}
