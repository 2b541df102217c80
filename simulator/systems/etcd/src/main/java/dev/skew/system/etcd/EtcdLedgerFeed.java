package dev.skew.system.etcd;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;

/** Tells a ledger when the leader of etcd may have changed. */
final class EtcdLedgerFeed {

  private final ConsensusGroup group;
  private final Cluster cluster;
  private final WriteLedger ledger;
  private boolean hasRoleChanged;
  private int lineage;

  private EtcdLedgerFeed(ConsensusGroup group, Cluster cluster, WriteLedger ledger) {
    this.group = group;
    this.cluster = cluster;
    this.ledger = ledger;
  }

  static void start(ConsensusGroup group, Cluster cluster, WriteLedger ledger) {
    EtcdLedgerFeed feed = new EtcdLedgerFeed(group, cluster, ledger);
    cluster.trace().on(EtcdLogged.class, (atNanos, logged) -> feed.onNotice(logged.notice()));
    cluster.observe(group.members(), member -> feed.afterStep());
  }

  /** The member is in the middle of a step, so its data is read afterward. */
  private void onNotice(RaftNotice notice) {
    hasRoleChanged |=
        notice instanceof RaftNotice.RoleChanged changed
            && (changed.to() == Role.LEADER || changed.from() == Role.LEADER);
  }

  private void afterStep() {
    if (hasRoleChanged) {
      hasRoleChanged = false;
      boolean isRestored = group.lineage() != lineage;
      lineage = group.lineage();
      ledger.review(
          cluster.queue().nowNanos(), isRestored ? LossCause.ROLLED_BACK : LossCause.FAILOVER);
    }
  }
}
