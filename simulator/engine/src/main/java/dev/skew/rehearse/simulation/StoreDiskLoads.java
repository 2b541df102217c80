package dev.skew.rehearse.simulation;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.world.sampling.LoadGauge;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells the sampling of a run about the load that weighted writes put on the disks of data stores.
 */
final class StoreDiskLoads {

  /**
   * Group commit keeps a disk from saturating, but at a high rate a write also waits for the sync
   * that is in progress. That is negligible if syncs are faster than this.
   */
  private static final long FAST_SYNC_NANOS = 3 * SimTime.MILLISECOND;

  private final Cluster cluster;
  private final Map<NodeId, LoadGauge> gauges = new HashMap<>(); // never iterated

  StoreDiskLoads(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Assumes that every server stores the writes, which can only overestimate the load. */
  void onWrites(WorkloadTarget store, int count) {
    for (NodeId server : cluster.deployment(store.role()).members()) {
      long syncNanos = cluster.disk(server).typicalSyncNanos();
      if (syncNanos > FAST_SYNC_NANOS || !store.has(WorkloadTarget.Feature.GROUP_COMMIT)) {
        gauges
            .computeIfAbsent(server, each -> cluster.sampling().gauge("the disk of " + each.name()))
            .addWork((double) count * syncNanos);
      }
    }
  }
}
