package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayDeque;

/** The unacknowledged messages of one partition of a queue, oldest first. */
public final class Partition {
  /** Messages share a timestamp if they are closer than this fraction of the oldest one's age. */
  private static final int AGE_RESOLUTION = 200;

  private final ArrayDeque<Batch> batches = new ArrayDeque<>();
  private long depth;

  /** The failed deliveries of the first message. */
  int deliveries;

  private static final class Batch {
    final long publishedNanos;
    final boolean isPoison;
    long count;

    Batch(long publishedNanos, boolean isPoison) {
      this.publishedNanos = publishedNanos;
      this.isPoison = isPoison;
    }
  }

  Partition() {}

  public long depth() {
    return depth;
  }

  /** How often the delivery of the first message has failed. */
  public int failedDeliveries() {
    return deliveries;
  }

  /** The age of the first message; 0 if there is none. */
  public long ageNanos(long nowNanos) {
    return depth == 0 ? 0 : nowNanos - batches.getFirst().publishedNanos;
  }

  /** Whether no consumer can process the first message. */
  public boolean startsWithPoison() {
    return depth > 0 && batches.getFirst().isPoison;
  }

  boolean holdsPoison() {
    return batches.stream().anyMatch(batch -> batch.isPoison);
  }

  /** How many messages at the head can be delivered together. */
  long headCount() {
    return depth == 0 ? 0 : batches.getFirst().count;
  }

  void append(int count, boolean isPoison, long nowNanos) {
    Batch last = batches.peekLast();
    if (last == null
        || isPoison
        || last.isPoison
        || nowNanos - last.publishedNanos >= ageNanos(nowNanos) / AGE_RESOLUTION) {
      last = new Batch(nowNanos, isPoison);
      batches.addLast(last);
    }
    last.count += count;
    depth += count;
  }

  /** Removes messages from the head. */
  void remove(int count) {
    check(count <= headCount(), "%d of %d messages were removed", count, headCount());
    if (count > 0) {
      depth -= count;
      deliveries = 0;
      batches.getFirst().count -= count;
      if (batches.getFirst().count == 0) {
        batches.removeFirst();
      }
    }
  }

  /** Removes all poison messages, and returns their number. */
  int removePoison() {
    deliveries = startsWithPoison() ? 0 : deliveries;
    int before = batches.size();
    batches.removeIf(batch -> batch.isPoison);
    depth -= before - batches.size();
    return before - batches.size();
  }

  long estimatedBytes() {
    return batches.size() * 48L;
  }
}
