package dev.skew.system.mysql;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.ServerFault.ConnectionLeak;
import dev.skew.system.mysql.ServerFault.LongTransaction;
import dev.skew.system.mysql.ServerFault.MetadataLock;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ends a fault on a server once its cause has been removed there by any means. */
final class FaultCauseTracker {

  private final Cluster cluster;

  /** Any injected fault, used to look up the active ones. */
  private @Nullable ActiveFault<?> faults;

  FaultCauseTracker(Cluster cluster) {
    this.cluster = cluster;
    cluster
        .trace()
        .on(ReplicaEvent.TransactionEnded.class, (at, event) -> onTransactionEnded(event.node()));
    cluster.trace().on(ReplicaEvent.AlterEnded.class, (at, event) -> onAlterEnded(event));
    cluster.trace().on(ReplicaEvent.LeakEnded.class, (at, event) -> onLeakEnded(event.node()));
    cluster.trace().on(MachineChanged.class, (at, event) -> onMachineChanged(event.node()));
  }

  void watch(ActiveFault<?> injection) {
    faults = injection;
  }

  private void onLeakEnded(NodeId node) {
    ((MysqlSoftware) cluster.software(node)).setLeakInterval(0);
    release(ConnectionLeak.class, node);
  }

  /** A transaction ends with its server, but a leaking client survives it. */
  private void onMachineChanged(NodeId node) {
    if (!cluster.isUp(node)) {
      onTransactionEnded(node);
    }
  }

  private void onTransactionEnded(NodeId node) {
    release(LongTransaction.class, node);
    release(MetadataLock.class, node);
  }

  /** Once no {@code ALTER TABLE} waits, the open transaction blocks nothing. */
  private void onAlterEnded(ReplicaEvent.AlterEnded event) {
    MysqlNode server = ((MysqlSoftware) cluster.software(event.node())).node();
    if (event.error().code() != 0
        && server.view(cluster.queue().nowNanos()).metadataWaits().isEmpty()) {
      release(MetadataLock.class, event.node());
    }
  }

  /** Releasing a fault is traced, so it cannot be done from a trace listener. */
  private void release(Class<? extends ServerFault> type, NodeId node) {
    if (faults == null) {
      return;
    }
    for (ActiveFault<?> each : faults.active(type)) {
      if (each.nodes().contains(node)) {
        cluster
            .queue()
            .schedule(cluster.queue().nowNanos(), payload -> each.release(List.of(node)), null);
      }
    }
  }
}
