package dev.skew.rehearse.lever;

/** What a fault does to a component, as far as that decides which settings can matter. */
public enum Strain {
  /** Machines or processes have crashed, are frozen or are cut off. */
  DOWN,
  /** It waits for something that is simulated, such as a link, a disk or a lock. */
  WAITING,
  /** It gets more work. */
  LOADED,
  /** Its requests use up connections or memory. */
  LEAKING,
  /** Every instance has the same defect, however many there are. */
  DEFECTIVE,
  /** It is slower by a given factor, which may stand for an overload that is not simulated. */
  SLOWED,
  /** It fails regardless of its load, which need not be true of the real system. */
  FAILING,
  /** Its clock is wrong. */
  SKEWED;

  /** Whether the harm depends on how much each instance can take. */
  public boolean dependsOnCapacity() {
    return this == LOADED || this == LEAKING;
  }
}
