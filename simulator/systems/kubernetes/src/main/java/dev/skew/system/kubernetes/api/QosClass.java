package dev.skew.system.kubernetes.api;

/** A pod's quality of service, from the least to the most protected when memory is short. */
public enum QosClass implements ApiConstant {
  /** No container requests CPU or memory. */
  BEST_EFFORT,
  BURSTABLE,
  /** Every container has CPU and memory limits that equal its requests. */
  GUARANTEED
}
