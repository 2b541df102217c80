package dev.skew.system.postgres.cluster;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.node.StepObserver;
import dev.skew.world.topology.NodeId;

/** Tells a ledger when another server becomes the primary, or the same one starts again. */
final class PostgresLedgerFeed implements StepObserver {

  private final Servers servers;
  private final Cluster cluster;
  private final WriteLedger ledger;
  private NodeId newest;
  private boolean wasPrimary;

  PostgresLedgerFeed(Servers servers, Cluster cluster, WriteLedger ledger) {
    this.servers = servers;
    this.cluster = cluster;
    this.ledger = ledger;
    this.newest = servers.newest();
  }

  @Override
  public void onStepped(NodeId host) {
    boolean isPrimary = servers.isNewestPrimary();
    boolean isFailover = !servers.newest().equals(newest);
    if (isPrimary && (isFailover || !wasPrimary)) {
      newest = servers.newest();
      ledger.review(
          cluster.queue().nowNanos(), isFailover ? LossCause.FAILOVER : LossCause.ROLLED_BACK);
    }
    wasPrimary = isPrimary;
  }
}
