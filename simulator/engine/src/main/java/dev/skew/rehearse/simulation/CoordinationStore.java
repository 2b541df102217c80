package dev.skew.rehearse.simulation;

import dev.skew.world.kv.Coordination;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The deployment of a system that serves {@link Coordination} requests. */
public interface CoordinationStore {

  /** The nodes that clients are configured with; none if the scenario has no such store. */
  List<NodeId> servers();

  /**
   * What a tool would read under a prefix now; empty if no server answers. It changes nothing.
   *
   * @param isReachable selects the servers that the tool can connect to
   */
  Optional<List<Coordination.Entry>> read(String prefix, Predicate<NodeId> isReachable);

  /** What a tool that reaches all servers would read under a prefix now. */
  default Optional<List<Coordination.Entry>> read(String prefix) {
    return read(prefix, server -> true);
  }

  /** What a server's error means to its client. */
  CoordinationPort.Status statusOf(String error);

  static Optional<CoordinationStore> of(Cluster cluster) {
    return cluster.find(CoordinationStore.class).filter(store -> !store.servers().isEmpty());
  }
}
