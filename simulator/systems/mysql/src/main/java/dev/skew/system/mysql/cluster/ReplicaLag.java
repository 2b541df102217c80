package dev.skew.system.mysql.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Replicas;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.replica.MysqlNode;
import java.util.List;

/** How far the running MySQL replicas are behind their primary. */
record ReplicaLag(ReplicationObservation servers) implements Replicas {

  @Override
  public List<Lag> lags(long atNanos) {
    return servers
        .liveNodes()
        .filter(node -> node.source().isPresent())
        .map(node -> new Lag(servers.lagNanos(node, atNanos), node.delaySeconds() * SimTime.SECOND))
        .toList();
  }

  /** A server without a source, such as a former primary, receives no further writes. */
  @Override
  public boolean haveDiverged(long atNanos) {
    return servers
        .liveNodes()
        .filter(MysqlNode::isMember)
        .filter(node -> !node.self().equals(servers.primary()))
        .anyMatch(node -> node.source().isEmpty() || servers.hasOwnChanges(node));
  }
}
