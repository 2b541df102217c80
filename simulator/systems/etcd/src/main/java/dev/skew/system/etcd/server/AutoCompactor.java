package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;
import java.util.ArrayDeque;

/**
 * Periodic compaction ({@code v3compactor/periodic.go}). Once per retention period, but at least
 * hourly, the leader compacts to the revision that it had one retention period ago.
 */
final class AutoCompactor {

  private static final long MAX_INTERVAL_NANOS = 60 * SimTime.MINUTE;

  private final EtcdServer server;
  private final long retentionNanos;
  private final long intervalNanos;
  private final ArrayDeque<Long> revisions = new ArrayDeque<>();
  private long dueNanos;

  AutoCompactor(EtcdServer server, long retentionNanos) {
    this.server = server;
    this.retentionNanos = retentionNanos;
    this.intervalNanos = Math.min(retentionNanos, MAX_INTERVAL_NANOS);
  }

  void onTick(long monotonicNanos) {
    if (retentionNanos == 0 || monotonicNanos < dueNanos) {
      return;
    }
    dueNanos = monotonicNanos + intervalNanos;
    if (revisions.size() * intervalNanos >= retentionNanos) {
      long revision = revisions.removeFirst();
      if (server.state().isLeader() && revision > Math.max(1, server.store().compactedRevision())) {
        server.propose(id -> new EtcdCommand.Compact(id, server.state().self(), revision));
      }
    }
    revisions.addLast(server.revision());
  }
}
