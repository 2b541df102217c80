package dev.skew.system.kubernetes.node;

import dev.skew.rehearse.placement.Programs;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.Map;

/**
 * What all kubelets of a cluster share.
 *
 * @param providers the system that provides each program; never iterated
 */
public record NodeServices(
    Cluster cluster,
    ObjectStore store,
    Registry registry,
    Volumes volumes,
    Credentials credentials,
    Map<String, Programs> providers) {
  /** Whether the cluster is being brought to the state in which the run begins. */
  boolean isBeforeRun() {
    return store.nowNanos() < 0;
  }
}
