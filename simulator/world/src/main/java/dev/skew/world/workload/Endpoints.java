package dev.skew.world.workload;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A client's view of the store's nodes, which may be out of date. */
public interface Endpoints {

  /** Every node that accepts requests, at least one, always in the same order. */
  List<NodeId> all();

  /** The node that the client believes to be the leader. */
  Optional<NodeId> leader();

  /** The nodes of the client's nearest region, at least one, always in the same order. */
  List<NodeId> nearest();

  /** Present if round-robin clients skip the nodes to which they have no connection. */
  default Optional<Failover> failover() {
    return Optional.empty();
  }

  /**
   * The error with which a proxy in front of the nodes refuses a request now; empty if it forwards
   * the request, or there is no proxy.
   *
   * @param needsLeader whether the request is for the leader, instead of for one of {@link #all}
   */
  default Optional<String> refusal(boolean needsLeader) {
    return Optional.empty();
  }

  /** The same nodes with another belief about the leader. */
  default Endpoints withLeader(Supplier<Optional<NodeId>> leader) {
    return withLeader(leader, () -> false);
  }

  /**
   * These nodes with another belief about the leader, for a client that may know the leader's own
   * address.
   *
   * @param isDirect whether its requests for the leader bypass a proxy
   */
  default Endpoints withLeader(Supplier<Optional<NodeId>> leader, BooleanSupplier isDirect) {
    Endpoints nodes = this;
    return new Endpoints() {
      @Override
      public List<NodeId> all() {
        return nodes.all();
      }

      @Override
      public Optional<NodeId> leader() {
        return leader.get();
      }

      @Override
      public List<NodeId> nearest() {
        return nodes.nearest();
      }

      @Override
      public Optional<Failover> failover() {
        return nodes.failover();
      }

      @Override
      public Optional<String> refusal(boolean needsLeader) {
        return needsLeader && isDirect.getAsBoolean()
            ? Optional.empty()
            : nodes.refusal(needsLeader);
      }
    };
  }

  /** Equivalent nodes without a leader. */
  static Endpoints of(List<NodeId> nodes) {
    List<NodeId> copy = List.copyOf(nodes);
    return following(() -> copy);
  }

  /** Equivalent nodes that a load balancer replaces over time. */
  static Endpoints following(Supplier<List<NodeId>> nodes) {
    return new Endpoints() {
      @Override
      public List<NodeId> all() {
        return nodes.get();
      }

      @Override
      public Optional<NodeId> leader() {
        return Optional.empty();
      }

      @Override
      public List<NodeId> nearest() {
        return nodes.get();
      }
    };
  }
}
