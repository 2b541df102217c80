package dev.skew.alerts.backtest;

/** Bounds the estimated heap of samples and results. */
public record MemoryLimit(long limitBytes, long usedBytes) {
  /** Half of the heap. The other half is for queries. */
  public static MemoryLimit ofHeap() {
    return new MemoryLimit(Runtime.getRuntime().maxMemory() / 2, 0);
  }

  public MemoryLimit using(long bytes) {
    return new MemoryLimit(limitBytes, usedBytes + bytes);
  }

  /** Throws a {@link HistoryException} unless this many more bytes fit. */
  public void require(long bytes, String subject) {
    if (usedBytes + bytes > limitBytes) {
      throw new HistoryException(
          subject
              + ": history exceeds the memory limit of "
              + (limitBytes >> 20)
              + " MiB (half of the Java heap); use a shorter range or fewer rules, or enlarge the"
              + " heap, for example with SKEW_JAVA_OPTS=-Xmx8g");
    }
  }

  /** A decoded sample takes 16 bytes, in arrays that grow by doubling and may be copied once. */
  long querySamples() {
    return Math.max(100_000, limitBytes / 64);
  }
}
