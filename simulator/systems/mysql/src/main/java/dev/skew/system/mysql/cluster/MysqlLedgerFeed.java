package dev.skew.system.mysql.cluster;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LossCause;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.replica.AdminStatement;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.replica.StatementResult;
import dev.skew.world.topology.NodeId;

/** Tells a ledger of failovers, and of the rows that administrators write. */
final class MysqlLedgerFeed implements AdminWrites.Listener {

  private final ReplicationObservation servers;
  private final Cluster cluster;
  private final WriteLedger ledger;
  private NodeId primary;

  private MysqlLedgerFeed(ReplicationObservation servers, Cluster cluster, WriteLedger ledger) {
    this.servers = servers;
    this.cluster = cluster;
    this.ledger = ledger;
    this.primary = servers.primary();
  }

  static void start(ReplicationObservation servers, Cluster cluster, WriteLedger ledger) {
    MysqlLedgerFeed feed = new MysqlLedgerFeed(servers, cluster, ledger);
    cluster.trace().on(ReplicaEvent.class, feed::onEvent);
    cluster.trace().on(MachineChanged.class, feed::onMachineChanged);
    AdminWrites.follow(servers, cluster, feed);
  }

  private void onEvent(long atNanos, ReplicaEvent event) {
    if (!servers.primary().equals(primary)) {
      primary = servers.primary();
      ledger.review(atNanos, LossCause.FAILOVER);
    } else if (event instanceof ReplicaEvent.Rebuilt rebuilt && rebuilt.node().equals(primary)) {
      ledger.review(atNanos, LossCause.ROLLED_BACK);
    }
  }

  private void onMachineChanged(long atNanos, MachineChanged changed) {
    if (changed.node().equals(primary)) {
      ledger.review(atNanos, LossCause.ROLLED_BACK);
    }
  }

  @Override
  public void onEnded(AdminWrites.Statement statement, StatementResult result) {
    if (result.rows() > 0 && isMeantToLast(statement)) {
      ledger.onOperatorWrite(
          new AcknowledgedWrite(
              statement.write().key(),
              cluster.console().address(),
              statement.startNanos(),
              cluster.queue().nowNanos()),
          statement.value());
    }
  }

  /** A fault that plants a row, or a repair of a replica alone, promises nothing to anyone. */
  private boolean isMeantToLast(AdminWrites.Statement statement) {
    AdminStatement.Write write = statement.write();
    return statement.server().equals(primary) || (write.isLogged() && !write.isForced());
  }
}
