package dev.skew.system.postgres.cluster;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.PrimaryWatch;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.topology.NodeId;

/** Tells a ledger when a server begins to run as the primary, and when data is replaced. */
record PostgresLedgerFeed(
    Servers servers, Cluster cluster, WriteLedger ledger, PrimaryWatch primary) {

  static void start(PostgresDeployment postgres, Cluster cluster, WriteLedger ledger) {
    PrimaryWatch primary = new PrimaryWatch(ledger, postgres.servers().newest());
    var feed = new PostgresLedgerFeed(postgres.servers(), cluster, ledger, primary);
    cluster.observe(postgres.members(), host -> feed.followPrimary());
    cluster.trace().on(MachineChanged.class, (atNanos, changed) -> feed.followPrimary());
    for (NodeId member : postgres.members()) {
      postgres.software(member).installation().observeReplacements(feed::onDataReplaced);
    }
  }

  private void followPrimary() {
    primary.update(cluster.queue().nowNanos(), servers.authority());
  }

  /** A standby's data counts only while there is no primary. */
  private void onDataReplaced() {
    if (!primary.isRunning()) {
      ledger.review(cluster.queue().nowNanos(), LossCause.ROLLED_BACK);
    }
  }
}
