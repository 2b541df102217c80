package dev.skew.setup.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** How a counter grew, in spans of regular samples and the gaps between them. Times are seconds. */
final class Timeline {

  private static final int MAX_SPANS = 100;

  /** An interval is a gap if it is this many times as long as the one before it. */
  private static final double GAP_FACTOR = 2.5;

  record Span(double from, double to, double increase, boolean isGap) {}

  private final List<Span> spans = new ArrayList<>();
  final double firstValue;
  final double start;
  double lastValue;
  double end;
  private double step = Double.POSITIVE_INFINITY;

  Timeline(double value, double time) {
    firstValue = value;
    lastValue = value;
    start = time;
    end = time;
  }

  void add(double value, double time) {
    if (Double.isNaN(time - end) || time <= end) {
      lastValue = spans.isEmpty() ? value : lastValue;
      return; // a page has no times, and overlapping dumps repeat samples
    }
    double increase = value >= lastValue ? value - lastValue : value;
    boolean isGap = time - end > GAP_FACTOR * step && spans.size() < MAX_SPANS;
    if (!isGap && !spans.isEmpty() && !spans.get(spans.size() - 1).isGap) {
      Span last = spans.remove(spans.size() - 1);
      spans.add(new Span(last.from, time, last.increase + increase, /* isGap= */ false));
    } else {
      spans.add(new Span(end, time, increase, isGap));
    }
    step = time - end;
    lastValue = value;
    end = time;
  }

  /** The times in which any of the counters had regular samples. */
  static List<Span> union(Stream<Timeline> counters) {
    List<Span> union = new ArrayList<>();
    Stream<Span> all = counters.flatMap(each -> each.spans.stream()).filter(each -> !each.isGap);
    for (Span span : all.sorted(Comparator.comparing(Span::from)).toList()) {
      boolean isJoined = !union.isEmpty() && span.from <= union.get(union.size() - 1).to;
      Span last = isJoined ? union.remove(union.size() - 1) : span;
      union.add(new Span(last.from, Math.max(last.to, span.to), 0, /* isGap= */ false));
    }
    return union;
  }

  static double overlap(List<Span> spans, double from, double to) {
    return spans.stream()
        .mapToDouble(each -> Math.max(0, Math.min(to, each.to) - Math.max(from, each.from)))
        .sum();
  }

  /** Its growth between its samples, as far as that lies in the observed time. */
  double increase(List<Span> observed) {
    return spans.stream()
        .mapToDouble(s -> s.increase * overlap(observed, s.from, s.to) / (s.to - s.from))
        .sum();
  }

  /**
   * Its growth before its first sample and after its last, at its mean rate. Targets are scraped at
   * different times, and one that ends does so half an interval after its last scrape on average.
   *
   * @param since it did not count before this time
   */
  double margins(List<Span> observed, double since) {
    double seconds = overlap(observed, start, end);
    if (seconds == 0) {
      return 0;
    }
    double rate = increase(observed) / seconds;
    double after = overlap(observed, end, end + step);
    return Math.min(firstValue, rate * overlap(observed, since, start))
        + rate * (overlap(observed, end + step, end + 2 * step) > 0 ? after / 2 : after);
  }
}
