package dev.skew.world.clock;

import dev.skew.kernel.text.Keyword;

/** How a node's clock handles an inserted leap second. */
public enum LeapHandling implements Keyword {
  /** Steps back as the leap second begins, repeating 23:59:59, as the Linux kernel does. */
  REPEAT,
  /**
   * Steps back after the leap second, repeating 00:00:00, like a system without leap support that
   * is corrected afterward.
   */
  STEP,
  /** Runs 1/86400 slow from noon to noon around it: the linear 24-hour smear of Google and AWS. */
  SMEAR,
  /** Ignores it, and is a second ahead until corrected. */
  IGNORE
}
