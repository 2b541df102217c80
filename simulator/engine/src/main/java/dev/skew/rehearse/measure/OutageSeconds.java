package dev.skew.rehearse.measure;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The state of a target in each second.
 *
 * @param active the seconds in which it had clients
 * @param affected the seconds that are failed or degraded
 */
record OutageSeconds(BitSet active, BitSet affected, BitSet failed) {

  /**
   * An impact is over once this many more operations would have been affected at its rate so far.
   * Chance produces such a gap once in a thousand times.
   */
  private static final int MISSING_AFFECTED = 7;

  /** Fewer failures in a row cannot tell a total failure from a partial one. */
  private static final int MIN_FAILURES = 3;

  /** A period in which more operations than this fail is close enough to a total failure. */
  private static final double MAX_PARTIAL_SHARE = 0.8;

  /** Failures in a row count as total if a partial failure explains them less often than this. */
  private static final double CHANCE = 0.001;

  /** Judges each second by its own operations, so that fewer operations give a shorter outage. */
  static OutageSeconds observed(SecondCounts reads, SecondCounts writes) {
    SecondCounts all = SecondCounts.sum(reads, writes);
    return new OutageSeconds(
        all.seconds(second -> true), all.seconds(all::isAffected), all.seconds(all::isFailed));
  }

  /** Takes the operations as samples of a state that persists between them. */
  static OutageSeconds estimated(SecondCounts reads, SecondCounts writes) {
    SecondCounts all = SecondCounts.sum(reads, writes);
    BitSet affected = reads.withIdleSeconds(impacts(reads));
    affected.or(writes.withIdleSeconds(impacts(writes)));
    BitSet total = new BitSet();
    for (Period period : periods(affected)) {
      addTotalFailures(all, period.from(), period.to(), total);
    }
    BitSet failed = all.withIdleSeconds(total);
    failed.and(affected);
    // Reads and writes together bound a total failure more closely than either kind does.
    for (Period period : periods(affected)) {
      if (IntStream.range(period.from(), period.to())
          .allMatch(second -> all.affected(second) == 0 || failed.get(second))) {
        affected.clear(period.from(), period.to());
      }
    }
    affected.or(failed);
    BitSet active = all.withIdleSeconds(all.seconds(second -> true));
    active.or(affected);
    return new OutageSeconds(active, affected, failed);
  }

  /** The seconds {@code [from, to)}. */
  private record Period(int from, int to) {}

  private static List<Period> periods(BitSet seconds) {
    List<Period> periods = new ArrayList<>();
    for (int from = seconds.nextSetBit(0); from >= 0; ) {
      int to = seconds.nextClearBit(from);
      periods.add(new Period(from, to));
      from = seconds.nextSetBit(to);
    }
    return periods;
  }

  /** The affected seconds, and those between them that are healthy only by chance. */
  private static BitSet impacts(SecondCounts counts) {
    BitSet periods = new BitSet();
    int last = -1;
    long operations = 0;
    long affected = 0;
    long operationsSince = 0;
    long affectedSince = 0;
    for (int second : counts.seconds(each -> true).stream().toArray()) {
      long gap = operationsSince;
      operationsSince += counts.inFlight(second);
      affectedSince += counts.affected(second);
      if (counts.isAffected(second)) {
        boolean continues =
            (double) gap * affected < (double) MISSING_AFFECTED * operations
                && affected + affectedSince
                    > (1 - DegradationMeter.HEALTHY_RATIO) * (operations + operationsSince);
        periods.set(continues ? last : second, second + 1);
        operations = continues ? operations + operationsSince : counts.inFlight(second);
        affected = continues ? affected + affectedSince : counts.affected(second);
        last = second;
        operationsSince = 0;
        affectedSince = 0;
      }
    }
    periods.and(counts.seconds(each -> true));
    return periods;
  }

  /** Finds the runs of failures in {@code [from, to)} that the rest of it does not explain. */
  private static void addTotalFailures(SecondCounts counts, int from, int to, BitSet total) {
    long operations = IntStream.range(from, to).mapToLong(counts::inFlight).sum();
    long failures = IntStream.range(from, to).mapToLong(counts::failed).sum();
    int start = from;
    for (int second = from; second <= to; second++) {
      if (second == to || counts.failed(second) < counts.inFlight(second)) {
        long run = IntStream.range(start, second).mapToLong(counts::inFlight).sum();
        double share = (double) (failures - run) / Math.max(1, operations - run);
        if (run >= MIN_FAILURES
            && operations * StrictMath.pow(Math.min(share, MAX_PARTIAL_SHARE), (double) run)
                < CHANCE) {
          IntStream.range(start, second).filter(counts::isFailed).forEach(total::set);
        }
        start = second + 1;
      }
    }
  }

  /** Adds the seconds of another target. */
  void add(OutageSeconds other) {
    active.or(other.active);
    affected.or(other.affected);
    failed.or(other.failed);
  }
}
