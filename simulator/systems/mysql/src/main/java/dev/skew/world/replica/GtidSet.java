package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A set of transactions, such as {@code gtid_executed}. Immutable. */
public final class GtidSet {

  public static final GtidSet EMPTY = new GtidSet(new Range[0]);

  /** Consecutive transactions of one server. */
  private record Range(String server, long first, long last) {

    long overlap(Range other) {
      return server.equals(other.server)
          ? Math.max(0, Math.min(last, other.last) - Math.max(first, other.first) + 1)
          : 0;
    }

    /** Whether it sorts before another range and does not touch it. */
    boolean precedes(Range other) {
      int order = server.compareTo(other.server);
      return order < 0 || (order == 0 && last < other.first - 1);
    }
  }

  /** Sorted, and no two touch. Usually one per server, so a scan is faster than a map. */
  private final Range[] ranges;

  private GtidSet(Range[] ranges) {
    this.ranges = ranges;
  }

  /**
   * Reads MySQL's notation, such as {@code mysql-0:1-100:102,mysql-1:7}.
   *
   * @throws IllegalArgumentException for anything else
   */
  public static GtidSet parse(String text) {
    GtidSet set = EMPTY;
    if (!text.isEmpty()) {
      for (String part : text.split(",", -1)) {
        String[] fields = part.strip().split(":", -1);
        if (fields.length < 2 || fields[0].isEmpty()) {
          throw malformed(text);
        }
        for (int i = 1; i < fields.length; i++) {
          set = set.plus(range(fields[0], fields[i], text));
        }
      }
    }
    return set;
  }

  private static Range range(String server, String numbers, String text) {
    int dash = numbers.indexOf('-');
    long first = Long.parseLong(dash < 0 ? numbers : numbers.substring(0, dash));
    long last = Long.parseLong(numbers.substring(dash + 1));
    if (first < 1 || last < first) {
      throw malformed(text);
    }
    return new Range(server, first, last);
  }

  private static IllegalArgumentException malformed(String text) {
    return new IllegalArgumentException("malformed GTID set specification '" + text + "'");
  }

  public boolean contains(Gtid gtid) {
    for (Range range : ranges) {
      if (gtid.number() <= range.last
          && gtid.number() >= range.first
          && range.server.equals(gtid.server())) {
        return true;
      }
    }
    return false;
  }

  /** The highest transaction number of a server, or 0 if there is none. */
  public long lastOf(String server) {
    for (int i = ranges.length - 1; i >= 0; i--) {
      if (ranges[i].server.equals(server)) {
        return ranges[i].last;
      }
    }
    return 0;
  }

  public boolean containsAll(GtidSet other) {
    return other.countOutside(this) == 0;
  }

  /** The number of these transactions that another set lacks. */
  public long countOutside(GtidSet other) {
    long count = 0;
    for (Range range : ranges) {
      count += range.last - range.first + 1;
      for (Range theirs : other.ranges) {
        count -= range.overlap(theirs);
      }
    }
    return count;
  }

  /** {@code GTID_SUBTRACT}. */
  public GtidSet minus(GtidSet other) {
    List<Range> left = new ArrayList<>();
    for (Range range : ranges) {
      long done = range.first - 1;
      for (Range theirs : other.ranges) {
        if (range.overlap(theirs) > 0) {
          if (theirs.first - 1 > done) {
            left.add(new Range(range.server, done + 1, theirs.first - 1));
          }
          done = theirs.last;
        }
      }
      if (done < range.last) {
        left.add(new Range(range.server, done + 1, range.last));
      }
    }
    return new GtidSet(left.toArray(Range[]::new));
  }

  /** The transactions in either set. */
  public GtidSet union(GtidSet other) {
    GtidSet both = this;
    for (Range range : other.ranges) {
      both = both.plus(range);
    }
    return both;
  }

  /** The transactions in both sets. */
  public GtidSet intersection(GtidSet other) {
    return minus(minus(other));
  }

  /** A copy with one more transaction. */
  GtidSet with(Gtid gtid) {
    check(!contains(gtid), "%s is already in %s", gtid, this);
    return plus(new Range(gtid.server(), gtid.number(), gtid.number()));
  }

  private GtidSet plus(Range added) {
    int from = 0;
    while (from < ranges.length && ranges[from].precedes(added)) {
      from++;
    }
    int to = from;
    long first = added.first;
    long last = added.last;
    for (; to < ranges.length && !added.precedes(ranges[to]); to++) {
      first = Math.min(first, ranges[to].first);
      last = Math.max(last, ranges[to].last);
    }
    Range[] next = Arrays.copyOf(ranges, ranges.length - (to - from) + 1);
    next[from] = new Range(added.server, first, last);
    System.arraycopy(ranges, to, next, from + 1, ranges.length - to);
    return new GtidSet(next);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GtidSet set && Arrays.equals(set.ranges, ranges);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(ranges);
  }

  /** The set as MySQL writes it: {@code mysql-0:1-100:102,mysql-1:1}. */
  public String text() {
    return text(/* isFirstARange= */ false);
  }

  /**
   * The {@link #text}, but with {@code 1-1} for a server's first transaction alone. It is traced.
   */
  @Override
  public String toString() {
    return text(/* isFirstARange= */ true);
  }

  private String text(boolean isFirstARange) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < ranges.length; i++) {
      Range range = ranges[i];
      if (i == 0 || !range.server.equals(ranges[i - 1].server)) {
        text.append(i == 0 ? "" : ",").append(range.server);
      }
      text.append(':').append(range.first);
      if (range.last > range.first || (isFirstARange && range.first == 1)) {
        text.append('-').append(range.last);
      }
    }
    return text.toString();
  }
}
