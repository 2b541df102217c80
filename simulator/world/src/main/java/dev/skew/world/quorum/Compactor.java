package dev.skew.world.quorum;

import dev.skew.kernel.SimTime;
import dev.skew.world.quorum.StoreCounters.Counter;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs size-tiered compactions one at a time, within the configured throughput. */
final class Compactor {

  private final StoreContext context;
  private final DataDirectory data;
  private final int[] estimates;
  private final BitSet majors = new BitSet();
  private boolean isAutomatic = true;
  private long bytesPerSecond;
  private @Nullable Compaction running;
  private long chunkBytes;
  private long chunkDueNanos;
  private int lastKeyspace;

  Compactor(StoreContext context, DataDirectory data) {
    this.context = context;
    this.data = data;
    this.estimates = new int[context.settings.keyspaces().size()];
    this.bytesPerSecond = context.settings.engine().compactionBytesPerSecond();
  }

  long bytesPerSecond() {
    return bytesPerSecond;
  }

  /** A running compaction continues, at the new throughput from its next chunk. */
  void configure(StoreInput.CompactionConfigured config) {
    if (config.isAutomatic() != isAutomatic || config.bytesPerSecond() != bytesPerSecond) {
      isAutomatic = config.isAutomatic();
      bytesPerSecond = config.bytesPerSecond();
      context.record(
          new StorageEvent.CompactionConfigured(context.self, isAutomatic, bytesPerSecond));
      schedule();
    }
  }

  /** Queues a compaction of all SSTables, which runs even if automatic compaction is off. */
  void requestMajor(int keyspace) {
    majors.set(keyspace);
  }

  /**
   * Starts the next compaction, unless one is running. As in Cassandra, the estimate of pending
   * tasks is a by-product of looking for work, so it goes stale while automatic compaction is off.
   */
  void schedule() {
    for (int i = 0; isAutomatic && i < estimates.length; i++) {
      estimates[i] = data.table(i).estimatedTasks();
    }
    for (int tried = 0; running == null && tried < estimates.length; tried++) {
      lastKeyspace = (lastKeyspace + 1) % estimates.length;
      List<SSTable> inputs = takeInputs(lastKeyspace);
      if (!inputs.isEmpty()) {
        running = new Compaction(lastKeyspace, inputs);
        mergeChunk(running);
      }
    }
  }

  private List<SSTable> takeInputs(int keyspace) {
    if (majors.get(keyspace)) {
      majors.clear(keyspace);
      return data.table(keyspace).all();
    }
    return isAutomatic ? data.table(keyspace).candidates() : List.of();
  }

  private void mergeChunk(Compaction compaction) {
    long merged = compaction.mergedBytes;
    long limit = Math.min(bytesPerSecond, StorageEngine.CHUNK_BYTES);
    chunkBytes = Math.min(limit, compaction.inputBytes - merged);
    chunkDueNanos = context.localNanos() + chunkBytes * SimTime.SECOND / bytesPerSecond;
    long written = compaction.outputBytesAt(merged + chunkBytes) - compaction.outputBytesAt(merged);
    context.emit(new StoreEffect.Transfer(Timers.COMPACTION, chunkBytes, (int) written));
  }

  /** A compaction that runs out of space is aborted; the next flush retries it. */
  void onTransferred(boolean isWritten) {
    Compaction compaction = running;
    if (compaction == null) {
      return;
    }
    if (isWritten) {
      compaction.mergedBytes += chunkBytes;
      context.setTimer(Timers.COMPACTION, Math.max(0, chunkDueNanos - context.localNanos()));
    } else {
      running = null;
      context.counters.increment(Counter.COMPACTIONS_ABORTED);
      context.record(new StorageEvent.OutOfSpace(context.self, "compaction"));
    }
  }

  void onTimer() {
    Compaction compaction = running;
    if (compaction == null) {
      return;
    }
    if (compaction.mergedBytes < compaction.inputBytes) {
      mergeChunk(compaction);
      return;
    }
    running = null;
    compaction.commit(data);
    context.counters.increment(Counter.COMPACTIONS);
    context.counters.add(Counter.COMPACTED_BYTES, compaction.inputBytes);
    context.record(
        new StorageEvent.Compacted(
            context.self,
            context.keyspace(compaction.keyspace).name(),
            compaction.inputs.size(),
            compaction.inputBytes,
            compaction.output.diskBytes(),
            compaction.purged.size()));
    schedule();
  }

  boolean isAutomatic() {
    return isAutomatic;
  }

  Optional<NodeStatus.Progress> progress() {
    return Optional.ofNullable(running)
        .map(
            each ->
                new NodeStatus.Progress(
                    context.keyspace(each.keyspace).name(), each.mergedBytes, each.inputBytes));
  }

  boolean isRunning() {
    return running != null;
  }

  /** Includes the running compaction. */
  int pendingTasks(int keyspace) {
    return Math.max(estimates[keyspace], running != null && running.keyspace == keyspace ? 1 : 0);
  }

  long temporaryBytes(int keyspace) {
    return running != null && running.keyspace == keyspace
        ? running.outputBytesAt(running.mergedBytes)
        : 0;
  }
}
