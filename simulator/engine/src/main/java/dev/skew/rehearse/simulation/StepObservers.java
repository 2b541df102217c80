package dev.skew.rehearse.simulation;

import dev.skew.world.node.StepObserver;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observers that are called after each step of a node. */
final class StepObservers {

  private final @Nullable StepObserver[] observers; // by node index

  StepObservers(int nodeCount) {
    observers = new @Nullable StepObserver[nodeCount];
  }

  void add(List<NodeId> nodes, StepObserver observer) {
    for (NodeId node : nodes) {
      StepObserver earlier = observers[node.index()];
      observers[node.index()] =
          earlier == null
              ? observer
              : id -> {
                earlier.onStepped(id);
                observer.onStepped(id);
              };
    }
  }

  void stepped(NodeId node) {
    StepObserver observer = observers[node.index()];
    if (observer != null) {
      observer.onStepped(node);
    }
  }
}
