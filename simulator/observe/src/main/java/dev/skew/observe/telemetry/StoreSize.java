package dev.skew.observe.telemetry;

/**
 * The size of a store, excluding labels and their index.
 *
 * @param sampleBytes the heap of all chunks, including unused buffer space
 * @param seriesBytes the fixed overhead of all series and their writers
 */
public record StoreSize(int series, long samples, long sampleBytes, long seriesBytes) {

  /** Accumulates the size chunk by chunk. */
  static final class Accumulator {

    // A 64-bit JVM with compressed oops: 12-byte headers, 16 for arrays, 8-byte alignment.
    private static final int ARRAY_BYTES = 16;
    private static final int CHUNK_BYTES = 32 + 4;
    private static final int SERIES_BYTES = 24 + 64 + 40;

    private int series;
    private long samples;
    private long sampleBytes;

    void add(Chunk full) {
      samples += full.count();
      sampleBytes += CHUNK_BYTES + ARRAY_BYTES + aligned(full.allocatedBytes());
    }

    /** Adds the open chunk of a series, which has no object of its own yet. */
    void addOpen(Chunk open) {
      series++;
      samples += open.count();
      sampleBytes += ARRAY_BYTES + aligned(open.allocatedBytes());
    }

    private static long aligned(int bytes) {
      return (bytes + 7L) / 8 * 8;
    }

    StoreSize total() {
      return new StoreSize(series, samples, sampleBytes, (long) series * SERIES_BYTES);
    }
  }
}
