package dev.skew.world.node;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SimTime;
import dev.skew.world.meter.Histogram;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A disk with one write-ahead log. A record is durable once synced; a power loss drops the rest,
 * and may tear the record being written.
 *
 * <p>An unsynced record becomes durable after {@link #WRITEBACK_NANOS}, as Linux writes back dirty
 * pages ({@code vm.dirty_expire_centisecs}, 30 s by default).
 *
 * @param <R> a record of the log
 */
public final class WalDisk<R> {

  static final long WRITEBACK_NANOS = 30 * SimTime.SECOND;

  /**
   * Receives durable records, so that the owner can keep the resulting state instead of the log.
   */
  @FunctionalInterface
  public interface Image<R> {

    /** A record became durable; records arrive in append order. */
    void onDurable(R record);
  }

  private record Dirty<R>(R record, long sequence, long appendedNanos, int bytes) {}

  private record Sync(
      int incarnation,
      long sequence,
      long startNanos,
      long readBytes,
      long writeBytes,
      EventTarget done,
      Object token) {}

  /** Sequential throughput: 500 MB/s, as of a SATA SSD. */
  public static final long NANOS_PER_BYTE = 2;

  private static final long PAGE_BYTES = 4096;

  /** The sequence of a request that does not sync the log. */
  private static final long NO_RECORD = -1;

  private final EventQueue queue;
  private final DiskProfile profile;
  private final RandomSource random;
  private final Image<R> image;
  private final ArrayDeque<Dirty<R>> dirty = new ArrayDeque<>();
  private final List<Sync> stalledRequests = new ArrayList<>();
  private final EventTarget completion = this::onComplete;

  private final DiskMeter meter = new DiskMeter();
  private int incarnation;
  private long queueingNanos;
  private boolean isFilesystemFull;
  private long sequence;
  private long addedSyncNanos;
  private boolean stalled;
  private boolean full;
  private long writtenBytes;
  private long releasedBytes;
  private Histogram syncs = newSyncs();

  public WalDisk(EventQueue queue, DiskProfile profile, RandomSource random, Image<R> image) {
    this.queue = queue;
    this.profile = profile;
    this.random = random;
    this.image = image;
  }

  /**
   * Appends a record and syncs the log up to and including it.
   *
   * @param done receives {@code token} when the record is durable
   * @return false if the disk is full and nothing was appended
   */
  public boolean write(R record, int bytes, EventTarget done, Object token) {
    if (!append(record, bytes)) {
      return false;
    }
    sync(done, token);
    return true;
  }

  /**
   * Appends a record to the page cache, which takes no time.
   *
   * @return false if the disk is full and nothing was appended
   */
  public boolean append(R record, int bytes) {
    long nowNanos = queue.nowNanos();
    writeBack(nowNanos);
    if (!hasRoomFor(bytes)) {
      return false;
    }
    dirty.addLast(new Dirty<>(record, ++sequence, nowNanos, bytes));
    writtenBytes += bytes;
    return true;
  }

  public boolean hasRoomFor(int bytes) {
    return !full && !isFilesystemFull && usedBytes() + bytes <= profile.capacityBytes();
  }

  /** Syncs all records appended so far; {@code done} then receives {@code token}. */
  public void sync(EventTarget done, Object token) {
    long nowNanos = queue.nowNanos();
    long costNanos =
        profile.append().sampleNanos(random.nextDouble())
            + profile.fsync().sampleNanos(random.nextDouble())
            + addedSyncNanos;
    meter.onSubmitted(nowNanos);
    queue.schedule(
        profile.device().serve(nowNanos, costNanos) + queueingNanos,
        completion,
        new Sync(incarnation, sequence, nowNanos, 0, 0, done, token));
  }

  /**
   * Reads and durably writes files other than the log. The request occupies the device, so log
   * syncs wait behind it, and disk faults apply to it. Split large transfers to let syncs pass.
   *
   * @param done receives {@code token} on completion
   */
  public void transfer(long readBytes, long writeBytes, EventTarget done, Object token) {
    long nowNanos = queue.nowNanos();
    long costNanos =
        profile.fsync().sampleNanos(random.nextDouble())
            + addedSyncNanos
            + (readBytes + writeBytes) * NANOS_PER_BYTE;
    meter.onSubmitted(nowNanos);
    queue.schedule(
        profile.device().serve(nowNanos, costNanos) + queueingNanos,
        completion,
        new Sync(incarnation, NO_RECORD, nowNanos, readBytes, writeBytes, done, token));
  }

  /** The median duration of a sync that waits for no other. */
  public long typicalSyncNanos() {
    return profile.append().sampleNanos(0.5)
        + profile.fsync().sampleNanos(0.5)
        + addedSyncNanos
        + queueingNanos;
  }

  /** Deletes old log files. */
  public void release(long bytes) {
    releasedBytes = Math.min(writtenBytes, releasedBytes + bytes);
  }

  /** The size of the log files that still exist. */
  public long usedBytes() {
    return writtenBytes - releasedBytes;
  }

  /** The process exited and the kernel keeps running, so all appended records become durable. */
  public void processEnded() {
    incarnation++;
    meter.onAborted(queue.nowNanos());
    syncs = newSyncs();
    stalledRequests.clear();
    while (!dirty.isEmpty()) {
      image.onDurable(dirty.removeFirst().record());
    }
  }

  /**
   * Loses power: unsynced records are dropped, and writes in flight never complete.
   *
   * @return the number of lost records
   */
  public int powerLost() {
    writeBack(queue.nowNanos());
    int lost = dirty.size();
    dirty.clear();
    incarnation++;
    meter.onAborted(queue.nowNanos());
    syncs = newSyncs();
    stalledRequests.clear();
    return lost;
  }

  /** Sets the latency added to every sync; 0 is healthy. */
  public void slowSyncs(long addedNanos) {
    addedSyncNanos = addedNanos;
  }

  /** The latency that {@link #slowSyncs} has added. */
  public long addedNanos() {
    return addedSyncNanos;
  }

  /** While stalled, nothing completes, nothing fails and nothing is written back. */
  public void stall(boolean stalledNow) {
    writeBack(queue.nowNanos());
    stalled = stalledNow;
    if (!stalled) {
      for (Sync sync : stalledRequests) {
        queue.schedule(queue.nowNanos(), completion, sync);
      }
      stalledRequests.clear();
    }
  }

  /** How long the oldest stalled request has waited; 0 if there is none. */
  public long blockedNanos() {
    return stalledRequests.stream()
        .mapToLong(each -> queue.nowNanos() - each.startNanos())
        .max()
        .orElse(0);
  }

  public void fill(boolean noSpaceLeft) {
    full = noSpaceLeft;
  }

  /** Whether a fault has filled it, or the log has reached its capacity. */
  public boolean isFull() {
    return full || usedBytes() + PAGE_BYTES > profile.capacityBytes();
  }

  /** Sets whether the filesystem is out of space or inodes. */
  public void setFilesystemFull(boolean isFull) {
    isFilesystemFull = isFull;
  }

  /** Sets how long each request waits behind those of other processes. */
  public void setQueueing(long nanos) {
    queueingNanos = nanos;
  }

  public DiskMeter meter() {
    return meter;
  }

  public long writtenBytes() {
    return writtenBytes;
  }

  /** The durations of the current process's completed syncs, including queueing. */
  public Histogram syncs() {
    return syncs;
  }

  /** etcd's bounds: from 1 ms to 8.192 s ({@code wal/metrics.go}). */
  private static Histogram newSyncs() {
    return Histogram.doubling(0.001, 14);
  }

  private void onComplete(@Nullable Object payload) {
    if (!(payload instanceof Sync sync) || sync.incarnation() != incarnation) {
      return;
    }
    if (stalled) {
      stalledRequests.add(sync);
      return;
    }
    if (sync.sequence() != NO_RECORD) {
      syncs.observeNanos(queue.nowNanos() - sync.startNanos());
    }
    long bytes = sync.writeBytes();
    while (!dirty.isEmpty() && dirty.getFirst().sequence() <= sync.sequence()) {
      bytes += dirty.getFirst().bytes();
      image.onDurable(dirty.removeFirst().record());
    }
    long pages = (bytes + PAGE_BYTES - 1) / PAGE_BYTES;
    meter.onCompleted(
        queue.nowNanos(),
        queue.nowNanos() - sync.startNanos(),
        sync.readBytes(),
        pages * PAGE_BYTES);
    sync.done().onEvent(sync.token());
  }

  private void writeBack(long nowNanos) {
    while (!stalled
        && !dirty.isEmpty()
        && dirty.getFirst().appendedNanos() + WRITEBACK_NANOS <= nowNanos) {
      meter.onWriteBack(dirty.getFirst().bytes());
      image.onDurable(dirty.removeFirst().record());
    }
  }

  /** Estimated heap of the writes that are not synced. */
  public long estimatedBytes() {
    return (dirty.size() + stalledRequests.size()) * 100L;
  }
}
