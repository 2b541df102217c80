package dev.skew.benchmarks;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * Measures the simulating thread's CPU time plus garbage collection time, which noisy neighbors
 * affect much less than wall time.
 */
final class Stopwatch {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final long NANOS_PER_MILLI = 1_000_000;

  private long startNanos;
  private long costNanos;

  void start() {
    startNanos = read();
  }

  void stop() {
    costNanos = read() - startNanos;
  }

  long costNanos() {
    return costNanos;
  }

  private static long read() {
    long gcMillis = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      gcMillis += collector.getCollectionTime();
    }
    return THREADS.getCurrentThreadCpuTime() + gcMillis * NANOS_PER_MILLI;
  }
}
