package dev.skew.world.node;

/** Counts the requests of one server to its disk. */
public final class DiskMeter {
  private int inFlight;
  private long changedNanos;
  private long reads;
  private long readBytes;
  private long readNanos;
  private long writes;
  private long writtenBytes;
  private long writeNanos;
  private long busyNanos;
  private long weightedNanos;

  public int inFlight() {
    return inFlight;
  }

  /** The time during which at least one request was in flight. */
  public long busyNanos(long nowNanos) {
    return busyNanos + (inFlight > 0 ? nowNanos - changedNanos : 0);
  }

  public DiskCounters counters(long nowNanos) {
    return new DiskCounters(
        reads,
        readBytes,
        readNanos,
        writes,
        writtenBytes,
        writeNanos,
        busyNanos(nowNanos),
        weightedNanos + inFlight * (nowNanos - changedNanos));
  }

  void onSubmitted(long nowNanos) {
    setInFlight(nowNanos, inFlight + 1);
  }

  void onCompleted(long nowNanos, long latencyNanos, long read, long written) {
    setInFlight(nowNanos, inFlight - 1);
    if (read > 0) {
      reads++;
      readBytes += read;
      readNanos += latencyNanos;
    }
    if (written > 0 || read == 0) {
      writes++;
      writtenBytes += written;
      writeNanos += latencyNanos;
    }
  }

  /** The requests in flight will not complete. */
  void onAborted(long nowNanos) {
    setInFlight(nowNanos, 0);
  }

  /** Dirty pages reached the disk without a sync. */
  void onWriteBack(long bytes) {
    writes++;
    writtenBytes += bytes;
  }

  private void setInFlight(long nowNanos, int count) {
    busyNanos = busyNanos(nowNanos);
    weightedNanos += inFlight * (nowNanos - changedNanos);
    changedNanos = nowNanos;
    inFlight = count;
  }
}
