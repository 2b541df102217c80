package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.MysqlExporter.Heartbeat;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.topology.NodeId;
import java.util.Optional;

/**
 * Estimates pt-heartbeat's table for runs without a heartbeat writer. A replica that is connected
 * and caught up has the latest row; any other has a row as old as its last transaction.
 */
public record HeartbeatTable(Cluster cluster, ReplicationObservation servers) {

  /** Whether heartbeats are rows that the primary writes. */
  public static boolean exists(ServerReport server) {
    return !server.config().settings().heartbeatInterval().isZero();
  }

  public static void checkExists(ServerReport server) {
    if (!exists(server)) {
      throw StatementException.unsupported(
          "there is no heartbeat table, because replication.server.heartbeatInterval is 0s");
    }
  }

  public Optional<Heartbeat> read(MysqlNode node) {
    NodeId source = node.source().orElse(null);
    if (source == null) {
      return Optional.of(row(node.self(), wallNanos(node.self())));
    }
    if (isCaughtUpWith(source, node)) {
      return Optional.of(row(source, wallNanos(source)));
    }
    return node.executedSourceNanos() == 0
        ? Optional.empty()
        : Optional.of(row(source, node.executedSourceNanos()));
  }

  private boolean isCaughtUpWith(NodeId source, MysqlNode node) {

    MysqlNode writer = servers.node(source);
    return writer != null
        && cluster.network().canReach(source, node.self())
        && node.executed().containsAll(writer.executed());
  }

  private long wallNanos(NodeId node) {
    return cluster.clocks().of(node).wallNanos(cluster.queue().nowNanos());
  }

  private static Heartbeat row(NodeId writer, long wallNanos) {
    return new Heartbeat(ServerConfig.serverId(writer), Math.floorDiv(wallNanos, SimTime.SECOND));
  }
}
