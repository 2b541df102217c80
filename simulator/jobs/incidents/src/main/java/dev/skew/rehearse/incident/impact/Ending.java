package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;

/** What ended an incident. */
public enum Ending implements Keyword {
  ROLLBACK,
  RESTART,
  SCALING,
  FAILOVER,
  /** Any other action of the responders. */
  FIX,
  PROVIDER,
  ITSELF;

  /** Whether the responders could have done it sooner. */
  public boolean isAction() {
    return this != PROVIDER && this != ITSELF;
  }
}
