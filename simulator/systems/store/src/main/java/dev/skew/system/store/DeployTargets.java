package dev.skew.system.store;

import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;

/** The store nodes that a deploy changes, each with an installed version. */
interface DeployTargets {

  /**
   * The version that a node starts with next, which differs from the running one only during a
   * restart.
   */
  Version installed(NodeId node);

  /** Installs a version that takes effect at the node's next start. */
  void install(NodeId node, Revision revision);

  /** The deploys of this run. */
  Rollouts rollouts();
}
