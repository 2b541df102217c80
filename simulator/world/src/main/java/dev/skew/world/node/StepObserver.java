package dev.skew.world.node;

import dev.skew.world.topology.NodeId;

/** Called after each step of a node's process; must not change the simulation. */
@FunctionalInterface
public interface StepObserver {

  void onStepped(NodeId node);
}
