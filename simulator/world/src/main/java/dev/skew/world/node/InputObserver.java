package dev.skew.world.node;

import org.jspecify.annotations.Nullable;

/** Called before a process handles an input; must not change the simulation. */
@FunctionalInterface
public interface InputObserver {

  /**
   * Announces one input.
   *
   * @param message null for a timer, a disk request or another local input
   */
  void beforeInput(NodeProcess process, NodeActor.@Nullable Deliver message);
}
