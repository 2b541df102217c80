package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.ArrayList;
import java.util.List;

/** The closed-loop writer of experiment D, on one member of the majority. */
final class MajorityWriter {

  private static final long INTERVAL_NANOS = 20 * MILLISECOND;
  private static final long TIMEOUT_NANOS = 10 * SECOND;
  private static final long TURNAROUND_NANOS = 500_000;

  /** The recordings keep every fifth put. */
  private static final int SAMPLE_INTERVAL = 5;

  private final Bench bench;
  private final int member;
  private final SeriesBuilder series;
  private final List<Long> successes = new ArrayList<>();
  private int puts;
  private int errors;
  private long endNanos;

  MajorityWriter(Bench bench, int member, SeriesBuilder series) {
    this.bench = bench;
    this.member = member;
    this.series = series;
  }

  void start(long untilNanos) {
    endNanos = untilNanos;
    put();
  }

  private void put() {
    if (bench.nowNanos() >= endNanos) {
      return;
    }
    int number = puts++;
    bench.put(
        member,
        "majority-" + number,
        Connection.KEPT,
        new Caller(TIMEOUT_NANOS, reply -> onReply(number, reply)));
  }

  private void onReply(int number, Reply reply) {
    if (number % SAMPLE_INTERVAL == 0) {
      series.addMillis(
          PartitionTrial.metric(
              "majority", "put(1of5 sampled)", TIMEOUT_NANOS / SECOND, reply.status()),
          reply.millis());
    }
    if (reply.isOk()) {
      successes.add(reply.endNanos());
    } else {
      errors++;
    }
    bench.schedule(
        Math.max(reply.startNanos() + INTERVAL_NANOS, bench.nowNanos() + TURNAROUND_NANOS),
        this::put);
  }

  /** Records the longest time without a successful write before, during and after the partition. */
  void recordGaps(long partitionNanos, long healNanos) {
    series.addMillis("majority_max_write_gap_before", longestGap(Long.MIN_VALUE, partitionNanos));
    series.addMillis(
        "majority_max_write_gap_during_partition", longestGap(partitionNanos, healNanos));
    series.addMillis("majority_max_write_gap_after_heal", longestGap(healNanos, Long.MAX_VALUE));
    series.addCount("majority_writer_errors", errors);
    series.addCount("majority_writer_ok", successes.size());
  }

  /** A gap belongs to the period in which it ends. */
  private double longestGap(long fromNanos, long toNanos) {
    long longest = 0;
    for (int i = 1; i < successes.size(); i++) {
      long end = successes.get(i);
      if (end > fromNanos && end <= toNanos) {
        longest = Math.max(longest, end - successes.get(i - 1));
      }
    }
    return longest / 1e6;
  }
}
