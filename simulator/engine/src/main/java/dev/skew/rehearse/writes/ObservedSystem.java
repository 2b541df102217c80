package dev.skew.rehearse.writes;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.world.check.StoreView;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.History;
import java.util.List;
import java.util.Objects;

/** The current state of one system in a replay. */
record ObservedSystem(
    Cluster cluster, Deployment deployment, StoreView data, WriteProtocol protocol) {

  String role() {
    return deployment.system().name();
  }

  long nowNanos() {
    return cluster.queue().nowNanos();
  }

  NodeId operator() {
    return cluster.console().address();
  }

  boolean awaitsReply(long operatorRequest) {
    return cluster.console().isPending(operatorRequest);
  }

  History history() {
    return cluster.history(deployment.system().target().orElseThrow().name());
  }

  NodeHandle handle(NodeId server) {
    return Objects.requireNonNull(cluster.handle(server));
  }

  /** An operator's tool has no clock of its own. */
  Moment now(NodeId node) {
    long dateNanos = cluster.clocks().wallTime().nanosAt(nowNanos());
    long clockNanos =
        node.equals(operator()) ? dateNanos : cluster.clocks().of(node).wallNanos(nowNanos());
    return new Moment(node, nowNanos(), dateNanos, clockNanos - dateNanos);
  }

  KeyHistory.Holdings holdings(String key) {
    List<List<String>> copies =
        data.owners(key).stream().map(owner -> data.values(owner, key)).toList();
    return new KeyHistory.Holdings(nowNanos(), copies, protocol.isSettled(key));
  }
}
