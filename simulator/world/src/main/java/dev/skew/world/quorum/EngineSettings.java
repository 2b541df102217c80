package dev.skew.world.quorum;

/**
 * Memtables, SSTables and compaction.
 *
 * @param isEnabled otherwise rows are only in the commit log, and reads take no time
 * @param memtableBytes bytes written that trigger a flush
 * @param flushPeriodNanos interval of further flushes, 0 for none
 * @param memtableAccessNanos cost of one memtable lookup or insert
 * @param sstableReadNanos cost of one lookup in an SSTable's index or data file
 */
public record EngineSettings(
    boolean isEnabled,
    long memtableBytes,
    long flushPeriodNanos,
    long compactionBytesPerSecond,
    long memtableAccessNanos,
    long sstableReadNanos) {

  public static final EngineSettings OFF = new EngineSettings(false, 1, 0, 64L << 20, 0, 0);

  public EngineSettings {
    if (memtableBytes < 1 || compactionBytesPerSecond < 1) {
      throw new IllegalArgumentException(
          "memtable size and compaction throughput must be positive");
    }
    if (flushPeriodNanos < 0 || memtableAccessNanos < 0 || sstableReadNanos < 0) {
      throw new IllegalArgumentException("flush period and access times must not be negative");
    }
  }
}
