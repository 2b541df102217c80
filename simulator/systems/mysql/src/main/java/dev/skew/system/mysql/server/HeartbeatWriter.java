package dev.skew.system.mysql.server;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * A client like pt-heartbeat. It writes where the proxy sends writes: to the primary, or to another
 * writable server while the primary is down or read-only.
 */
public record HeartbeatWriter(Cluster cluster, ReplicationObservation servers, long intervalNanos) {

  public void schedule() {
    cluster.queue().schedule(cluster.queue().nowNanos() + intervalNanos, payload -> write(), null);
  }

  private void write() {
    schedule();
    List<NodeId> writable = servers.writable();
    if (writable.isEmpty()) {
      return;
    }
    NodeId server = writable.contains(servers.primary()) ? servers.primary() : writable.get(0);
    NodeHandle handle = Objects.requireNonNull(cluster.handle(server));
    if (!handle.isPaused()) {
      cluster.deliverLocally(server, new ServerOrder.WriteHeartbeat(ServerConfig.serverId(server)));
    }
  }
}
