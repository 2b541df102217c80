package dev.skew.system.etcd.server;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;

/** The series of a member's store, database file, watches and leases. */
final class BackendMetrics {

  private static final Metric QUOTA =
      Metric.gauge(
          "etcd_server_quota_backend_bytes",
          "Size of the database file at which the member raises NOSPACE.");
  private static final Metric COMMITS =
      Metric.histogram("etcd_disk_backend_commit_duration_seconds", "Latency of backend commits.");
  private static final Metric DEFRAGS =
      Metric.histogram(
          "etcd_disk_backend_defrag_duration_seconds", "Duration of defragmentations.");
  private static final Metric DEFRAGMENTING =
      Metric.gauge(
          "etcd_disk_defrag_inflight", "Whether a defragmentation is running (1) or not (0).");
  private static final Metric SNAPSHOT_READS =
      Metric.histogram(
          "etcd_disk_backend_snapshot_duration_seconds", "Time to send the database to a client.");
  private static final Metric SNAPSHOT_SAVES =
      Metric.histogram(
          "etcd_debugging_snap_save_total_duration_seconds", "Time to save a Raft snapshot.");
  private static final Metric WAL_BYTES =
      Metric.gauge(
          "etcd_disk_wal_write_bytes_total",
          "Total number of bytes written to the write-ahead log.");
  private static final Metric SLOW_APPLIES =
      Metric.counter(
          "etcd_server_slow_apply_total", "Total number of applies that took more than 100ms.");
  private static final Metric REVISION =
      Metric.gauge("etcd_debugging_mvcc_current_revision", "Current revision of the store.");
  private static final Metric COMPACTED =
      Metric.gauge(
          "etcd_debugging_mvcc_compact_revision", "Revision of the last compaction, or -1.");
  private static final Metric COMPACTED_KEYS =
      Metric.counter(
          "etcd_debugging_mvcc_db_compaction_keys_total",
          "Total number of key versions removed by compaction.");
  private static final Metric KEYS =
      Metric.gauge("etcd_debugging_mvcc_keys_total", "Number of keys.");
  private static final Metric PUT_BYTES =
      Metric.gauge("etcd_debugging_mvcc_total_put_size_in_bytes", "Total size of the values put.");
  private static final Metric PUTS =
      Metric.counter("etcd_mvcc_put_total", "Total number of puts applied.");
  private static final Metric DELETES =
      Metric.counter("etcd_mvcc_delete_total", "Total number of deletes applied.");
  private static final Metric RANGES =
      Metric.counter("etcd_mvcc_range_total", "Total number of reads served.");
  private static final Metric TRANSACTIONS =
      Metric.counter("etcd_mvcc_txn_total", "Total number of transactions that changed the store.");
  private static final Metric WATCH_STREAMS =
      Metric.gauge("etcd_debugging_mvcc_watch_stream_total", "Number of watch streams.");
  private static final Metric WATCHERS =
      Metric.gauge("etcd_debugging_mvcc_watcher_total", "Number of watchers.");
  private static final Metric SLOW_WATCHERS =
      Metric.gauge(
          "etcd_debugging_mvcc_slow_watcher_total",
          "Number of watchers that lag behind the store.");
  private static final Metric EVENTS =
      Metric.counter(
          "etcd_debugging_mvcc_events_total", "Total number of events sent to watchers.");
  private static final Metric PENDING_EVENTS =
      Metric.gauge(
          "etcd_debugging_mvcc_pending_events_total", "Number of events waiting to be sent.");
  private static final Metric LEASES_GRANTED =
      Metric.counter("etcd_debugging_lease_granted_total", "Total number of leases granted.");
  private static final Metric LEASES_RENEWED =
      Metric.counter(
          "etcd_debugging_lease_renewed_total", "Total number of leases renewed as leader.");
  private static final Metric LEASES_REVOKED =
      Metric.counter("etcd_debugging_lease_revoked_total", "Total number of leases revoked.");
  private static final Metric LEASES_EXPIRED =
      Metric.counter(
          "etcd_debugging_server_lease_expired_total",
          "Total number of leases found expired as leader.");
  private static final Metric OLD_SIZE =
      Metric.gauge(
          "etcd_debugging_mvcc_db_total_size_in_bytes",
          "Size of the database on disk. Removed in etcd 3.5.");
  private static final Metric OLD_PUTS =
      Metric.counter(
          "etcd_debugging_mvcc_put_total", "Total number of puts applied. Removed in etcd 3.5.");
  private static final Metric OLD_DELETES =
      Metric.counter(
          "etcd_debugging_mvcc_delete_total",
          "Total number of deletes applied. Removed in etcd 3.5.");
  private static final Metric OLD_RANGES =
      Metric.counter(
          "etcd_debugging_mvcc_range_total", "Total number of reads served. Removed in etcd 3.6.");
  private static final Metric OLD_TRANSACTIONS =
      Metric.counter(
          "etcd_debugging_mvcc_txn_total",
          "Total number of transactions that changed the store. Removed in etcd 3.5.");

  static final Metric ALARMS =
      Metric.gauge(
          "etcd_debugging_server_alarms", "Active alarms by member, from etcd 3.6. Always 1.");

  private BackendMetrics() {}

  static void collect(MetricWriter page, EtcdServer server) {
    collectDisk(page, server);
    collectStore(page, server.store(), server.backend().counters());
    collectWatches(page, server.watches());
    collectByVersion(page, server);
  }

  private static void collectDisk(MetricWriter page, EtcdServer server) {
    BackendCounters counters = server.backend().counters();
    page.count(QUOTA, server.options().quotaBytes());
    page.histogram(COMMITS, Labels.EMPTY, counters.commits);
    page.histogram(DEFRAGS, Labels.EMPTY, counters.defrags);
    page.histogram(SNAPSHOT_READS, Labels.EMPTY, counters.snapshotReads);
    page.histogram(SNAPSHOT_SAVES, Labels.EMPTY, counters.snapshotSaves);
    page.flag(DEFRAGMENTING, server.backend().isDefragmenting());
    page.count(WAL_BYTES, counters.walBytes);
    page.count(SLOW_APPLIES, counters.slowApplies);
  }

  private static void collectStore(MetricWriter page, KvStore store, BackendCounters counters) {
    page.count(REVISION, store.revision());
    page.count(COMPACTED, store.compactedRevision() == 0 ? -1 : store.compactedRevision());
    page.count(COMPACTED_KEYS, counters.compactedKeys);
    page.count(KEYS, store.keys().size());
    page.count(PUT_BYTES, counters.putBytes);
    page.count(PUTS, counters.puts);
    page.count(DELETES, counters.deletes);
    page.count(RANGES, counters.ranges);
    page.count(TRANSACTIONS, counters.transactions);
    page.count(LEASES_GRANTED, counters.leasesGranted);
    page.count(LEASES_RENEWED, counters.leasesRenewed);
    page.count(LEASES_REVOKED, counters.leasesRevoked);
    page.count(LEASES_EXPIRED, counters.leasesExpired);
  }

  private static void collectWatches(MetricWriter page, WatchHub watches) {
    page.count(WATCH_STREAMS, watches.watchers());
    page.count(WATCHERS, watches.watchers());
    page.count(SLOW_WATCHERS, watches.slowWatchers());
    page.count(EVENTS, watches.events());
    page.count(PENDING_EVENTS, watches.pendingEvents());
  }

  private static void collectByVersion(MetricWriter page, EtcdServer server) {
    BackendCounters counters = server.backend().counters();
    if (!server.options().isAtLeast(5)) {
      page.count(OLD_SIZE, server.backend().sizeBytes());
      page.count(OLD_PUTS, counters.puts);
      page.count(OLD_DELETES, counters.deletes);
      page.count(OLD_TRANSACTIONS, counters.transactions);
    }
    if (server.options().isAtLeast(6)) {
      server.store().alarms().forEach(member -> page.flag(ALARMS, alarm(member), true));
    } else {
      page.count(OLD_RANGES, counters.ranges);
    }
  }

  static Labels alarm(String member) {
    return Labels.of("server_id", member, "alarm_type", "NOSPACE");
  }
}
