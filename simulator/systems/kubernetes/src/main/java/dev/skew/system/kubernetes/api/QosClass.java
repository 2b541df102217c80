package dev.skew.system.kubernetes.api;

/** A pod's quality of service, from the least to the most protected when memory is short. */
public enum QosClass {
  /** No container requests CPU or memory. */
  BEST_EFFORT("BestEffort"),
  BURSTABLE("Burstable"),
  /** Every container has CPU and memory limits that equal its requests. */
  GUARANTEED("Guaranteed");

  private final String label;

  QosClass(String label) {
    this.label = label;
  }

  /** The name in a manifest. */
  public String label() {
    return label;
  }
}
