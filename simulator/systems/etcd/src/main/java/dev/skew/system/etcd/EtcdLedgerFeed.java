package dev.skew.system.etcd;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;

/** Tells a ledger when the leader of etcd may have changed. */
final class EtcdLedgerFeed {

  private final ConsensusGroup group;
  private final DataDirectories directories;
  private final Cluster cluster;
  private final WriteLedger ledger;
  private boolean hasNewLeader;
  private int lineage;

  private EtcdLedgerFeed(
      ConsensusGroup group, DataDirectories directories, Cluster cluster, WriteLedger ledger) {
    this.group = group;
    this.directories = directories;
    this.cluster = cluster;
    this.ledger = ledger;
  }

  static void start(
      ConsensusGroup group, DataDirectories directories, Cluster cluster, WriteLedger ledger) {
    EtcdLedgerFeed feed = new EtcdLedgerFeed(group, directories, cluster, ledger);
    cluster.trace().on(EtcdLogged.class, (atNanos, logged) -> feed.onNotice(logged.notice()));
    cluster.trace().on(MachineChanged.class, feed::onMachineChanged);
    cluster.observe(group.members(), member -> feed.afterStep());
  }

  /** The member is in the middle of a step, so its data is read afterward. */
  private void onNotice(RaftNotice notice) {
    hasNewLeader |= notice instanceof RaftNotice.RoleChanged changed && changed.to() == Role.LEADER;
  }

  /** If one of two clusters stops, the other's leader counts without an election. */
  private void onMachineChanged(long atNanos, MachineChanged changed) {
    if (group.members().contains(changed.node()) && directories.mayHaveSeveralClusters()) {
      ledger.review(atNanos, LossCause.FAILOVER);
    }
  }

  private void afterStep() {
    if (hasNewLeader) {
      hasNewLeader = false;
      boolean isRestored = group.lineage() != lineage;
      lineage = group.lineage();
      ledger.review(
          cluster.queue().nowNanos(), isRestored ? LossCause.ROLLED_BACK : LossCause.FAILOVER);
    }
  }
}
