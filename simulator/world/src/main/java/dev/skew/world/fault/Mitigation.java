package dev.skew.world.fault;

import dev.skew.world.topology.NodeId;
import java.util.List;

/**
 * An operator action that keeps clients served during a failure. It has no lasting effect after it
 * ends.
 */
public sealed interface Mitigation extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onMitigation(this);
  }

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** Multiplies the timeout of a workload's clients; an empty name means all workloads. */
  record ClientTimeout(String workload, double factor) implements Mitigation {

    public ClientTimeout {
      Ranges.between("factor", factor, 1, 1000);
    }
  }

  /** Multiplies the replica timeouts of the quorum store's coordinators. */
  record StoreTimeout(double factor) implements Mitigation {

    public StoreTimeout {
      Ranges.between("factor", factor, 1, 1000);
    }
  }

  /** Removes nodes from all load balancers. */
  record Cordon() implements Mitigation {}

  /** Ends cordons of nodes. */
  record Uncordon() implements Mitigation {}

  /**
   * An active mitigation.
   *
   * @param nodes its targets; empty if it applies to clients or a whole store
   */
  record InForce(Mitigation mitigation, List<NodeId> nodes) {

    public InForce {
      nodes = List.copyOf(nodes);
    }
  }
}
