package dev.skew.system.etcd;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.etcdctl.DataOwner;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.node.NodeActor;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Stops members, replaces their data directories and starts them again. */
final class DataDirectories {

  /** To copy a data directory and start the process: seconds where it is small. */
  private static final long COPY_NANOS = 2 * SimTime.SECOND;

  private final Cluster cluster;
  private final Map<NodeId, DataOwner> owners = new TreeMap<>();
  private int clusters;

  DataDirectories(Cluster cluster) {
    this.cluster = cluster;
  }

  int newClusterId() {
    return ++clusters;
  }

  EtcdSoftware software(NodeId node) {
    return (EtcdSoftware) cluster.software(node);
  }

  DataOwner owner(NodeId node) {
    return owners.getOrDefault(node, DataOwner.ETCD);
  }

  void setOwner(NodeId node, DataOwner owner) {
    owners.put(node, owner);
  }

  /** Replaces the data of a stopped member, as automation does that sets the right owner. */
  void write(NodeId node, RaftWal.Backup backup) {
    software(node).restore(node, backup);
    setOwner(node, DataOwner.ETCD);
  }

  void stop(List<NodeId> nodes) {
    for (NodeId node : nodes) {
      Objects.requireNonNull(cluster.handle(node)).unit().requestStop();
      cluster.tell(node, new NodeActor.Crash(false, false));
    }
  }

  /** Somebody may have started them during the copy; no data is exchanged under a process. */
  void whileStopped(List<NodeId> nodes, Runnable step) {
    List<NodeId> running = nodes.stream().filter(cluster::isUp).toList();
    if (running.isEmpty()) {
      step.run();
    } else {
      stop(running);
      after(0, () -> whileStopped(nodes, step));
    }
  }

  void startWith(RaftWal.Backup backup, List<NodeId> nodes) {
    whileStopped(
        nodes,
        () -> {
          nodes.forEach(node -> write(node, backup));
          for (NodeId node : nodes) {
            if (software(node).settings().options().raftOnly()) {
              cluster.tell(node, new NodeActor.Start());
            } else {
              cluster.joined(node);
            }
          }
        });
  }

  /** rafthttp connects to every peer as it starts, before there is anything to say. */
  void connect(List<NodeId> nodes, List<NodeId> peers) {
    for (NodeId node : nodes) {
      for (NodeId peer : peers) {
        if (!node.equals(peer)) {
          EtcdDeployment.connect(cluster, node, peer);
          EtcdDeployment.connect(cluster, peer, node);
        }
      }
    }
  }

  void afterCopy(Runnable step) {
    after(COPY_NANOS, step);
  }

  void after(long nanos, Runnable step) {
    cluster.queue().schedule(cluster.queue().nowNanos() + nanos, nothing -> step.run(), null);
  }
}
