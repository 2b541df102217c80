package dev.skew.world.fault;

import dev.skew.world.topology.NodeId;

/** A system that itself records which of its nodes are cordoned, and can also cordon them. */
public interface Cordons {

  /** Ignores a node of another system. */
  void setCordoned(NodeId node, boolean isCordoned);
}
