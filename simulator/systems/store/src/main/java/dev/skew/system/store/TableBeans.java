package dev.skew.system.store;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.store.JmxTimer.Scope;
import dev.skew.world.meter.DecayingHistogram;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreActivity;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Cassandra's Keyspace and Table beans. Each keyspace has one table, so their values agree. */
final class TableBeans {

  private static final String TABLE = "data";

  private static final Level KEYSPACES = Level.of("cassandra_keyspace_");
  private static final Level TABLES = Level.of("cassandra_table_");

  private static final Metric REPAIRS_STARTED =
      Metric.untyped(
          "cassandra_keyspace_repairjobsstarted_count",
          "Total number of repairs that the node has started as coordinator.");
  private static final Metric REPAIRS_ENDED =
      Metric.untyped(
          "cassandra_keyspace_repairjobscompleted_count",
          "Total number of those repairs that have succeeded or failed.");
  private static final Metric KEYSPACE_LIVE =
      Metric.gauge("cassandra_keyspace_livediskspaceused", "Size of the live SSTables in bytes.");
  private static final Metric KEYSPACE_TOTAL =
      Metric.gauge(
          "cassandra_keyspace_totaldiskspaceused",
          "Size of all SSTables in bytes, including unfinished ones.");
  private static final Metric TABLE_LIVE =
      Metric.untyped("cassandra_table_livediskspaceused_count", KEYSPACE_LIVE.help());
  private static final Metric TABLE_TOTAL =
      Metric.untyped("cassandra_table_totaldiskspaceused_count", KEYSPACE_TOTAL.help());
  private static final Metric SSTABLES =
      Metric.gauge("cassandra_table_livesstablecount", "Number of live SSTables.");
  private static final Metric MAX_PARTITION =
      Metric.gauge(
          "cassandra_table_maxpartitionsize", "Size of the largest row in an SSTable in bytes.");
  private static final Metric FLUSHES =
      Metric.untyped(
          "cassandra_table_memtableswitchcount_count", "Total number of memtable flushes.");
  private static final Metric FLUSHED_BYTES =
      Metric.untyped("cassandra_table_bytesflushed_count", "Total bytes written by flushes.");
  private static final Metric SSTABLES_PER_READ =
      Metric.gauge(
          "cassandra_table_sstablesperreadhistogram",
          "Recent quantiles of the SSTables that a local read visits.");
  private static final Metric TOMBSTONES_PER_READ =
      Metric.gauge(
          "cassandra_table_tombstonescannedhistogram",
          "Recent quantiles of the tombstones that a local read scans.");

  private final List<Scope> keyspaces;
  private final List<Scope> tables;

  /** The families that both kinds of beans have. */
  private record Level(JmxTimer reads, JmxTimer writes, Metric pending, Metric memtable) {

    static Level of(String prefix) {
      return new Level(
          JmxTimer.of(prefix + "readlatency", "local reads"),
          JmxTimer.of(prefix + "writelatency", "local memtable writes"),
          Metric.gauge(prefix + "pendingcompactions", "Estimated number of pending compactions."),
          Metric.gauge(prefix + "memtablelivedatasize", "Bytes written to the current memtable."));
    }
  }

  TableBeans(List<KeyspaceSettings> settings) {
    keyspaces = settings.stream().map(each -> Scope.of("keyspace", each.name())).toList();
    tables =
        settings.stream().map(each -> Scope.of("keyspace", each.name(), "table", TABLE)).toList();
  }

  /** Requires an enabled storage engine. */
  void collect(
      MetricWriter page, List<StorageStatus.Table> files, StoreActivity activity, long nowNanos) {
    List<StoreActivity.Table> work =
        IntStream.range(0, files.size()).mapToObj(activity::table).toList();
    collect(page, KEYSPACES, keyspaces, files, work, nowNanos);
    counts(page, KEYSPACE_LIVE, keyspaces, files, StorageStatus.Table::liveBytes);
    counts(page, KEYSPACE_TOTAL, keyspaces, files, StorageStatus.Table::totalBytes);
    counts(page, REPAIRS_STARTED, keyspaces, work, StoreActivity.Table::repairsStarted);
    counts(page, REPAIRS_ENDED, keyspaces, work, StoreActivity.Table::repairsEnded);
    collect(page, TABLES, tables, files, work, nowNanos);
    counts(page, TABLE_LIVE, tables, files, StorageStatus.Table::liveBytes);
    counts(page, TABLE_TOTAL, tables, files, StorageStatus.Table::totalBytes);
    counts(page, SSTABLES, tables, files, StorageStatus.Table::sstables);
    counts(page, MAX_PARTITION, tables, files, StorageStatus.Table::maxPartitionBytes);
    counts(page, FLUSHES, tables, work, StoreActivity.Table::flushes);
    counts(page, FLUSHED_BYTES, tables, work, StoreActivity.Table::flushedBytes);
    JmxTimer.collectQuantiles(
        page,
        SSTABLES_PER_READ,
        tables,
        each(work, StoreActivity.Table::sstablesPerRead),
        nowNanos,
        1);
    JmxTimer.collectQuantiles(
        page,
        TOMBSTONES_PER_READ,
        tables,
        each(work, StoreActivity.Table::tombstonesPerRead),
        nowNanos,
        1);
  }

  private static void collect(
      MetricWriter page,
      Level level,
      List<Scope> scopes,
      List<StorageStatus.Table> files,
      List<StoreActivity.Table> work,
      long nowNanos) {
    level.reads.collect(page, scopes, each(work, StoreActivity.Table::reads), nowNanos);
    level.writes.collect(page, scopes, each(work, StoreActivity.Table::writes), nowNanos);
    counts(page, level.pending, scopes, files, StorageStatus.Table::pendingCompactions);
    counts(page, level.memtable, scopes, files, StorageStatus.Table::memtableBytes);
  }

  private static <T> void counts(
      MetricWriter page,
      Metric metric,
      List<Scope> scopes,
      List<T> sources,
      ToLongFunction<T> count) {
    for (int i = 0; i < scopes.size(); i++) {
      page.count(metric, scopes.get(i).labels(), count.applyAsLong(sources.get(i)));
    }
  }

  private static List<DecayingHistogram> each(
      List<StoreActivity.Table> work, Function<StoreActivity.Table, DecayingHistogram> histogram) {
    return work.stream().map(histogram).toList();
  }
}
