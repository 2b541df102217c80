package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The delays that Node.js's {@code monitorEventLoopDelay} records. A block is one sample however
 * long it lasts, so a percentile shows blocks only if the loop is seldom idle.
 */
final class LoopLag {

  /** The default resolution of prom-client. */
  private static final long TICK_NANOS = 10 * SimTime.MILLISECOND;

  /** A scrape resets the real histogram, so this stands for the scrape interval. */
  private static final long WINDOW_NANOS = 15 * SimTime.SECOND;

  private record Blocks(long nanos, int count, long endNanos) {}

  private final ArrayDeque<Blocks> recent = new ArrayDeque<>();

  void onBlocks(long nanos, int count, long endNanos) {
    recent.addLast(new Blocks(nanos, count, endNanos));
    while (recent.getFirst().endNanos() <= endNanos - WINDOW_NANOS) {
      recent.removeFirst();
    }
  }

  /** Reports the window that ends at a time at which the loop is free. */
  void collect(long endNanos, SignalSink sink) {
    long startNanos = endNanos - WINDOW_NANOS;
    NavigableMap<Long, Long> samples = new TreeMap<>();
    long idleNanos = WINDOW_NANOS;
    for (Blocks each : recent) {
      if (each.endNanos() > startNanos && each.nanos() > TICK_NANOS) {
        samples.merge(each.nanos(), (long) each.count(), Long::sum);
        idleNanos -= Math.min(each.nanos() * each.count(), each.endNanos() - startNanos);
      }
    }
    samples.put(TICK_NANOS, Math.max(0, idleNanos) / TICK_NANOS);
    long count = samples.values().stream().mapToLong(each -> each).sum();
    long totalNanos =
        samples.entrySet().stream().mapToLong(each -> each.getKey() * each.getValue()).sum();

    report("mean", totalNanos / count, sink);
    report("p50", atRank(samples, 0.5 * count), sink);
    report("p90", atRank(samples, 0.9 * count), sink);
    report("p99", atRank(samples, 0.99 * count), sink);
    report("max", samples.lastKey(), sink);
  }

  private static long atRank(NavigableMap<Long, Long> samples, double rank) {
    long seen = 0;
    for (Map.Entry<Long, Long> each : samples.entrySet()) {
      seen += each.getValue();
      if (seen >= rank) {
        return each.getKey();
      }
    }
    return samples.lastKey();
  }

  private static void report(String statistic, long nanos, SignalSink sink) {
    sink.value(Signal.EVENT_LOOP_LAG, List.of(statistic), (double) nanos / SimTime.SECOND);
  }
}
