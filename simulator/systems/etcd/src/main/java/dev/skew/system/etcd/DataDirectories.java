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

  /** The time to copy a small data directory and start the process. */
  private static final long COPY_NANOS = 2 * SimTime.SECOND;

  private final Cluster cluster;
  private final Map<NodeId, DataOwner> owners = new TreeMap<>();
  private final Ancestry ancestry = new Ancestry();
  private Runnable observer = () -> {};
  private int lastClusterId;

  DataDirectories(Cluster cluster) {
    this.cluster = cluster;
  }

  int newClusterId() {
    return ++lastClusterId;
  }

  /** Whether an operator has created a cluster other than the first. */
  boolean mayHaveSeveralClusters() {
    return lastClusterId > 0;
  }

  Ancestry ancestry() {
    return ancestry;
  }

  /** Records that a new cluster continues the log of a member. */
  void onForked(NodeId source, RaftWal.Backup data) {
    ancestry.onCreated(
        data.identity(), ancestry.positionOf(software(source).identity(), data.lastIndex()));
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

  /** Replaces the data of a stopped member and sets the correct owner. */
  void write(NodeId node, RaftWal.Backup backup) {
    software(node).restore(node, backup);
    setOwner(node, DataOwner.ETCD);
    observer.run();
  }

  /** Deletes the data of a stopped member. */
  void erase(NodeId node) {
    software(node).erase();
    observer.run();
  }

  /** Sets an observer that is called after a member's data has been replaced or deleted. */
  void observe(Runnable added) {
    observer = added;
  }

  void stop(List<NodeId> nodes) {
    for (NodeId node : nodes) {
      Objects.requireNonNull(cluster.handle(node)).unit().requestStop();
      cluster.tell(node, new NodeActor.Crash(/* powerLost= */ false, /* torn= */ false));
    }
  }

  /** Runs a step once the nodes are stopped, stopping any that were started during the copy. */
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

  /** rafthttp connects to every peer at startup, before it has messages to send. */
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
    cluster.queue().schedule(cluster.queue().nowNanos() + nanos, ignored -> step.run(), null);
  }
}
