package dev.skew.observe.time;

import dev.skew.kernel.Searches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A set of times, kept as sorted, disjoint ranges of positive length. */
public record TimeRanges(List<TimeRange> list) {
  public static final TimeRanges NONE = new TimeRanges(List.of());

  public TimeRanges {
    list = merge(list, 0);
  }

  public static TimeRanges of(TimeRange range) {
    return new TimeRanges(List.of(range));
  }

  private static List<TimeRange> merge(List<TimeRange> ranges, long toleranceMillis) {
    List<TimeRange> sorted = new ArrayList<>(ranges);
    sorted.removeIf(range -> range.millis() <= 0);
    sorted.sort(Comparator.comparingLong(TimeRange::fromMillis));
    List<TimeRange> merged = new ArrayList<>();
    for (TimeRange range : sorted) {
      int last = merged.size() - 1;
      if (last < 0 || range.fromMillis() - merged.get(last).toMillis() > toleranceMillis) {
        merged.add(range);
      } else if (range.toMillis() > merged.get(last).toMillis()) {
        merged.set(last, new TimeRange(merged.get(last).fromMillis(), range.toMillis()));
      }
    }
    return List.copyOf(merged);
  }

  /** Joins ranges that are at most the given time apart. */
  public TimeRanges coalesce(long toleranceMillis) {
    return new TimeRanges(merge(list, toleranceMillis));
  }

  public TimeRanges union(TimeRanges other) {
    return new TimeRanges(Stream.concat(list.stream(), other.list.stream()).toList());
  }

  public TimeRanges minus(TimeRanges other) {
    List<TimeRange> rest = new ArrayList<>();
    for (TimeRange range : list) {
      long from = range.fromMillis();
      for (int i = other.firstEndingAtOrAfter(from);
          i < other.list.size() && other.list.get(i).fromMillis() < range.toMillis();
          i++) {
        rest.add(new TimeRange(from, other.list.get(i).fromMillis()));
        from = other.list.get(i).toMillis();
      }
      rest.add(new TimeRange(from, range.toMillis()));
    }
    return new TimeRanges(rest);
  }

  public TimeRanges intersect(TimeRanges other) {
    return minus(minus(other));
  }

  public TimeRanges intersect(TimeRange range) {
    return of(range).intersect(this);
  }

  /** Moves the start and the end of every range. */
  public TimeRanges shift(long startMillis, long endMillis) {
    return new TimeRanges(
        list.stream()
            .map(
                each -> new TimeRange(each.fromMillis() + startMillis, each.toMillis() + endMillis))
            .toList());
  }

  /** Both ends of a range count as inside it. */
  public boolean contains(long atMillis) {
    int index = firstEndingAtOrAfter(atMillis);
    return index < list.size() && list.get(index).fromMillis() <= atMillis;
  }

  /** The length of the intersection with a range. */
  public long millisWithin(TimeRange range) {
    long millis = 0;
    for (int i = firstEndingAtOrAfter(range.fromMillis());
        i < list.size() && list.get(i).fromMillis() < range.toMillis();
        i++) {
      millis += list.get(i).millisWithin(range);
    }
    return millis;
  }

  private int firstEndingAtOrAfter(long atMillis) {
    return Searches.partitionPoint(list.size(), i -> list.get(i).toMillis() < atMillis);
  }

  public boolean isEmpty() {
    return list.isEmpty();
  }

  public long millis() {
    return list.stream().mapToLong(TimeRange::millis).sum();
  }
}
