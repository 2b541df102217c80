package dev.skew.system.kubernetes.control;

import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import java.util.Optional;

/** The resource metrics API. */
@FunctionalInterface
public interface PodMetrics {
  /** The recent usage of a pod; empty if there is no measurement. */
  Optional<Resources> usage(Pod pod);
}
