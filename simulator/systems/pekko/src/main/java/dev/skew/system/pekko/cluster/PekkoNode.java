package dev.skew.system.pekko.cluster;

import dev.skew.kernel.Seed;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.NodeSpec;
import dev.skew.system.pekko.process.StoredData;
import dev.skew.system.pekko.rewrite.NodeCode;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.WalDisk;
import dev.skew.world.topology.NodeId;

/** The application as it is installed on one machine, with the files that survive its process. */
final class PekkoNode implements ServerSoftware {

  private final PekkoDeployment deployment;
  private final NodeId id;
  private final NodeSpec spec;
  private final Seed seed;
  private final WalDisk<?> disk;
  private final StoredData files = new StoredData();

  PekkoNode(PekkoDeployment deployment, NodeId id, NodeSpec spec, Seed seed, WalDisk<?> disk) {
    this.deployment = deployment;
    this.id = id;
    this.spec = spec;
    this.seed = seed;
    this.disk = disk;
  }

  @Override
  public NodeProcess boot(NodeContext context, int incarnation) {
    return new PekkoServer(this, context, incarnation);
  }

  @Override
  public WalDisk<?> disk() {
    return disk;
  }

  /** Its files are not on the simulated disk, so disk faults would have no effect. */
  @Override
  public boolean isStateful() {
    return false;
  }

  @Override
  public long estimatedBytes() {
    boolean countsDatabase = id.equals(deployment.members().get(0));
    return files.estimatedBytes() + (countsDatabase ? database().estimatedBytes() : 0);
  }

  NodeSpec spec() {
    return spec;
  }

  Seed seed() {
    return seed;
  }

  StoredData files() {
    return files;
  }

  StoredData database() {
    return deployment.database();
  }

  NodeCode code() {
    return deployment.code();
  }

  ClusterChecks checks() {
    return deployment.clusterChecks();
  }

  NodeId peer(String name) {
    return deployment.members().get(spec.nodes().indexOf(name));
  }

  boolean mayFormCluster() {
    return deployment.mayFormCluster(id);
  }

  void stopRun(NodeCodeException reason) {
    deployment.stopRun(id.name(), reason);
  }
}
