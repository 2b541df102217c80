package dev.skew.system.store;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;

/** Cassandra's node-wide beans of storage, compaction, the key cache and thread pools. */
final class StorageBeans {

  private static final Metric LOAD =
      Metric.untyped("cassandra_storage_load_count", "Size of the live SSTables in bytes.");
  private static final Metric EXCEPTIONS =
      Metric.untyped(
          "cassandra_storage_exceptions_count", "Total number of failed flush attempts.");
  private static final Metric COMMIT_LOG =
      Metric.gauge("cassandra_commitlog_totalcommitlogsize", "Size of the commit log in bytes.");
  private static final Metric PENDING =
      Metric.gauge("cassandra_compaction_pendingtasks", "Estimated number of pending compactions.");
  private static final Metric COMPLETED =
      Metric.gauge("cassandra_compaction_completedtasks", "Total number of completed compactions.");
  private static final Metric ABORTED =
      Metric.untyped(
          "cassandra_compaction_compactionsaborted_count",
          "Total number of compactions aborted for lack of disk space.");
  private static final Metric COMPACTED_BYTES =
      Metric.untyped(
          "cassandra_compaction_bytescompacted_count",
          "Total input of completed compactions in bytes.");
  private static final Metric CACHE_REQUESTS =
      Metric.untyped("cassandra_cache_requests_count", "Total number of cache lookups.");
  private static final Metric CACHE_HITS =
      Metric.untyped("cassandra_cache_hits_count", "Total number of cache hits.");
  private static final Metric CACHE_HIT_RATE =
      Metric.gauge(
          "cassandra_cache_hitrate",
          "Cache hit ratio since the start; NaN before the first lookup.");
  private static final Metric ACTIVE_TASKS =
      Metric.gauge("cassandra_threadpools_activetasks", "Number of tasks that are running.");
  private static final Metric PENDING_TASKS =
      Metric.gauge("cassandra_threadpools_pendingtasks", "Number of tasks that are waiting.");
  private static final Metric DROPPED =
      Metric.untyped(
          "cassandra_droppedmessage_dropped_count",
          "Total number of requests dropped after waiting beyond their timeout.");

  private static final Labels KEY_CACHE = Labels.of("cache", "KeyCache");
  private static final Labels READ_STAGE = Labels.of("path", "request", "threadpools", "ReadStage");
  private static final Labels MUTATION_STAGE = READ_STAGE.with("threadpools", "MutationStage");
  private static final Labels COMPACTOR =
      Labels.of("path", "internal", "threadpools", "CompactionExecutor");
  private static final Labels FLUSH_WRITER = COMPACTOR.with("threadpools", "MemtableFlushWriter");
  private static final Labels READ = Labels.of("droppedmessage", "READ");
  private static final Labels MUTATION = Labels.of("droppedmessage", "MUTATION");

  private StorageBeans() {}

  static void collect(
      MetricWriter page, StorageStatus status, StoreCounters counters, long logBytes) {
    page.count(LOAD, status.tables().stream().mapToLong(StorageStatus.Table::liveBytes).sum());
    page.count(EXCEPTIONS, counters.get(Counter.FLUSHES_FAILED));
    page.count(COMMIT_LOG, logBytes);
    page.count(
        PENDING, status.tables().stream().mapToLong(StorageStatus.Table::pendingCompactions).sum());
    page.count(COMPLETED, counters.get(Counter.COMPACTIONS));
    page.count(ABORTED, counters.get(Counter.COMPACTIONS_ABORTED));
    page.count(COMPACTED_BYTES, counters.get(Counter.COMPACTED_BYTES));
    long requests = counters.get(Counter.KEY_CACHE_REQUESTS);
    long hits = counters.get(Counter.KEY_CACHE_HITS);
    page.count(CACHE_REQUESTS, KEY_CACHE, requests);
    page.count(CACHE_HITS, KEY_CACHE, hits);
    page.value(
        CACHE_HIT_RATE, KEY_CACHE, requests == 0 ? Double.NaN : (double) hits / (double) requests);
    page.count(ACTIVE_TASKS, READ_STAGE, status.activeReads());
    page.flag(ACTIVE_TASKS, COMPACTOR, status.isCompacting());
    page.flag(ACTIVE_TASKS, FLUSH_WRITER, status.isFlushing());
    page.count(PENDING_TASKS, READ_STAGE, status.pendingReads());
    page.count(PENDING_TASKS, MUTATION_STAGE, status.blockedWrites());
    page.count(DROPPED, READ, counters.get(Counter.READS_DROPPED));
    page.count(DROPPED, MUTATION, counters.get(Counter.WRITES_DROPPED));
  }
}
