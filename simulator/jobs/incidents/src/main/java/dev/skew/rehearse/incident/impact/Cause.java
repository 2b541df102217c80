package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;

/** A general kind of cause. A {@link CauseChain} is more specific. */
public enum Cause implements Keyword {
  RELEASE,
  SETTING,
  DEPENDENCY,
  CERTIFICATE,
  DNS,
  MEMORY,
  DELETION,
  MACHINE,
  /** Not known, so that only the symptom can be replayed. */
  UNKNOWN
}
