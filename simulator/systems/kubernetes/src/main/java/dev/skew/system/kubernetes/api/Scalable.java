package dev.skew.system.kubernetes.api;

import java.util.List;

/** An object that keeps a number of pods running. */
public interface Scalable extends Templated {
  int MAX_REPLICAS = 1_000;

  int replicas();

  Selector selector();

  /** Its pods, including those that are terminating or have ended. */
  List<Pod> pods();
}
