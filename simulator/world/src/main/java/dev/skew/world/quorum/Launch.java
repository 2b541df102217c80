package dev.skew.world.quorum;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;

/**
 * The startup parameters of a node's process.
 *
 * @param chance the random stream for beacons, shared by all incarnations of the node
 */
public record Launch(Revision revision, RandomSource chance) {

  /** The default for runs without software versions. */
  static Launch unversioned(NodeId node) {
    return new Launch(
        Revision.initial(new Version(1, 0, 0)), new Seed(0).fork("beacons", node.name()).random());
  }
}
