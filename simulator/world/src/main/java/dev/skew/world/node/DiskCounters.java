package dev.skew.world.node;

/**
 * Cumulative I/O, as in {@code /proc/diskstats}.
 *
 * @param readNanos the sum of the latencies of all reads
 * @param busyNanos the time during which at least one request was in flight
 * @param weightedNanos the integral of the number of requests in flight
 */
public record DiskCounters(
    long reads,
    long readBytes,
    long readNanos,
    long writes,
    long writtenBytes,
    long writeNanos,
    long busyNanos,
    long weightedNanos) {
  public static final DiskCounters ZERO = new DiskCounters(0, 0, 0, 0, 0, 0, 0, 0);

  public DiskCounters plus(DiskCounters other) {
    return add(other, 1);
  }

  public DiskCounters minus(DiskCounters other) {
    return add(other, -1);
  }

  private DiskCounters add(DiskCounters other, int sign) {
    return new DiskCounters(
        reads + sign * other.reads,
        readBytes + sign * other.readBytes,
        readNanos + sign * other.readNanos,
        writes + sign * other.writes,
        writtenBytes + sign * other.writtenBytes,
        writeNanos + sign * other.writeNanos,
        busyNanos + sign * other.busyNanos,
        weightedNanos + sign * other.weightedNanos);
  }
}
