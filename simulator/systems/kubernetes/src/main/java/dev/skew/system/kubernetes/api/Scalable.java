package dev.skew.system.kubernetes.api;

import java.util.List;

/** An object that keeps a number of pods running. */
public interface Scalable extends Templated {
  int MAX_REPLICAS = 1_000;

  /** The part of its specification that all such objects have. */
  ReplicaSet.Spec desiredPods();

  default int replicas() {
    return desiredPods().replicas();
  }

  default Selector selector() {
    return desiredPods().selector();
  }

  @Override
  default Template template() {
    return desiredPods().template();
  }

  /** Its pods, including those that are terminating or have ended. */
  List<Pod> pods();
}
