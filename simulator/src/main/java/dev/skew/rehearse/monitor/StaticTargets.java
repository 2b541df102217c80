package dev.skew.rehearse.monitor;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The servers of one job as a manually maintained list. It is rewritten only when an unlisted
 * server joins the group, so a removed server stays a target until it is replaced.
 */
final class StaticTargets {

  private final Cluster cluster;
  private final List<NodeId> servers = new ArrayList<>();
  private final Set<NodeId> listed = new TreeSet<>();

  StaticTargets(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Adds a server of the job, and returns a check for whether it is listed. */
  BooleanSupplier add(NodeId node) {
    servers.add(node);
    return () -> {
      if (!listed.contains(node) && !cluster.isOutside(node)) {
        listed.clear();
        servers.stream().filter(each -> !cluster.isOutside(each)).forEach(listed::add);
      }
      return listed.contains(node);
    };
  }
}
