package dev.skew.observe.telemetry;

import dev.skew.kernel.Searches;
import java.util.ArrayList;
import java.util.List;

/** One series of a store: full chunks, and one that is being written. */
final class StoredSeries implements Series {

  private static final int CHUNK_OVERHEAD_BYTES = 60;

  private final Labels labels;
  private List<Chunk> full = List.of();
  private final ChunkWriter open = new ChunkWriter();

  StoredSeries(Labels labels) {
    this.labels = labels;
  }

  @Override
  public Labels labels() {
    return labels;
  }

  /**
   * Adds a sample.
   *
   * @return the heap of the chunk that this completed, or 0
   * @throws IllegalArgumentException when it is not later than the last one
   */
  int add(long atMillis, double value) {
    if (atMillis <= open.lastMillis() && !isEmpty()) {
      throw new IllegalArgumentException(
          "%s: a sample at %d ms must be later than the last one, at %d ms"
              .formatted(labels, atMillis, open.lastMillis()));
    }
    int sealedBytes = 0;
    if (open.isFull()) {
      if (full.isEmpty()) {
        full = new ArrayList<>();
      }
      Chunk sealed = open.seal();
      full.add(sealed);
      sealedBytes = CHUNK_OVERHEAD_BYTES + sealed.allocatedBytes();
    }
    open.add(atMillis, value);
    return sealedBytes;
  }

  /** The heap of the full chunks. */
  long chunkBytes() {
    return full.stream().mapToLong(each -> CHUNK_OVERHEAD_BYTES + each.allocatedBytes()).sum();
  }

  boolean isEmpty() {
    return open.isEmpty() && full.isEmpty();
  }

  long lastMillis() {
    return open.lastMillis();
  }

  boolean endsBefore(long atMillis) {
    return !isEmpty() && open.lastMillis() < atMillis;
  }

  boolean overlaps(long fromMillis, long toMillis) {
    return !isEmpty() && firstMillis() <= toMillis && open.lastMillis() >= fromMillis;
  }

  long firstMillis() {
    return full.isEmpty() ? open.chunk().firstMillis() : full.get(0).firstMillis();
  }

  @Override
  public void read(long fromMillis, long toMillis, Samples into) {
    for (int i = indexAt(fromMillis); i < full.size(); i++) {
      Chunk chunk = full.get(i);
      if (chunk.firstMillis() > toMillis) {
        return;
      }
      chunk.read(fromMillis, toMillis, into);
    }
    open.chunk().read(fromMillis, toMillis, into);
  }

  /** Returns the index of the last full chunk that starts at or before a time, or 0. */
  private int indexAt(long atMillis) {
    int started = Searches.partitionPoint(full.size(), i -> full.get(i).firstMillis() <= atMillis);
    return Math.max(0, started - 1);
  }

  /** Drops the chunks that end before a time. */
  void truncateBefore(long atMillis) {
    int past = indexAt(atMillis);
    if (past > 0) {
      full.subList(0, past).clear();
    }
  }

  void addSizeTo(StoreSize.Accumulator size) {
    full.forEach(size::add);
    size.addOpen(open.chunk());
  }
}
