package dev.skew.system.mysql.cluster;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.topology.NodeId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Ends a fault on a server once its cause has been removed there by any means. */
public final class FaultCauseTracker {

  /** What keeps a fault active. Each belongs to one type of fault. */
  public enum Cause {
    CONNECTION_LEAK,
    LONG_TRANSACTION,
    METADATA_LOCK
  }

  private final Cluster cluster;

  /** The last injection with each cause, used to look up the active faults of its type. */
  private final Map<Cause, ActiveFault<?>> injections = new EnumMap<>(Cause.class);

  FaultCauseTracker(Cluster cluster) {
    this.cluster = cluster;
    cluster
        .trace()
        .on(ReplicaEvent.TransactionEnded.class, (at, event) -> onTransactionEnded(event.node()));
    cluster.trace().on(ReplicaEvent.AlterEnded.class, (at, event) -> onAlterEnded(event));
    cluster.trace().on(ReplicaEvent.LeakEnded.class, (at, event) -> onLeakEnded(event.node()));
    cluster.trace().on(MachineChanged.class, (at, event) -> onMachineChanged(event.node()));
  }

  public void watch(Cause cause, ActiveFault<?> injection) {
    injections.put(cause, injection);
  }

  private void onLeakEnded(NodeId node) {
    ((MysqlSoftware) cluster.software(node)).setLeakInterval(0);
    release(Cause.CONNECTION_LEAK, node);
  }

  /** A transaction ends with its server, but a leaking client survives it. */
  private void onMachineChanged(NodeId node) {
    if (!cluster.isUp(node)) {
      onTransactionEnded(node);
    }
  }

  private void onTransactionEnded(NodeId node) {
    release(Cause.LONG_TRANSACTION, node);
    release(Cause.METADATA_LOCK, node);
  }

  /** Once no {@code ALTER TABLE} waits, the open transaction blocks nothing. */
  private void onAlterEnded(ReplicaEvent.AlterEnded event) {
    MysqlNode server = ((MysqlSoftware) cluster.software(event.node())).node();
    if (event.error().code() != 0
        && server.view(cluster.queue().nowNanos()).metadataWaits().isEmpty()) {
      release(Cause.METADATA_LOCK, event.node());
    }
  }

  /** Releasing a fault is traced, so it cannot be done from a trace listener. */
  private void release(Cause cause, NodeId node) {
    ActiveFault<?> last = injections.get(cause);
    if (last == null) {
      return;
    }
    for (ActiveFault<?> each : last.active(last.fault().getClass())) {
      if (each.nodes().contains(node)) {
        cluster
            .queue()
            .schedule(cluster.queue().nowNanos(), payload -> each.release(List.of(node)), null);
      }
    }
  }
}
