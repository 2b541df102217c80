package dev.skew.system.etcd;

import dev.skew.rehearse.cluster.ClientProtocol;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.GrpcCode;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Failover;
import java.util.Objects;

/** The state of one clientv3's connections to the members. */
record EtcdFailover(Cluster cluster, ConsensusGroup group, NodeId client) implements Failover {

  static final ClientProtocol PROTOCOL =
      new ClientProtocol() {
        @Override
        public boolean failsOver() {
          return true;
        }
      };

  @Override
  public Dial dial(NodeId node) {
    if (!isReachable(node)) {
      return Dial.PENDING;
    }
    if (!group.isUp(node) || isGoingAway(node)) {
      return Dial.REFUSED;
    }
    return group.isServing(node) ? Dial.READY : Dial.PENDING;
  }

  @Override
  public boolean isReachable(NodeId node) {
    return Objects.requireNonNull(cluster.handle(node)).isPowered()
        && cluster.isLinked(client, node);
  }

  @Override
  public boolean isGoingAway(NodeId node) {
    EtcdServer server = group.server(node);
    return server != null && server.isShuttingDown();
  }

  @Override
  public boolean isFailure(String error) {
    return GrpcCode.of(error) != GrpcCode.OK;
  }

  @Override
  public boolean isUnavailable(String error) {
    return GrpcCode.of(error) == GrpcCode.UNAVAILABLE;
  }
}
