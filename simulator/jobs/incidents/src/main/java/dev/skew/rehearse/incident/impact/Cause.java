package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;

/** What caused an incident. */
public enum Cause implements Keyword {
  RELEASE,
  SETTING,
  DEPENDENCY,
  CERTIFICATE,
  DNS,
  MEMORY,
  DELETION,
  MACHINE,
  /** Not recognized, so that only the symptom can be replayed. */
  UNKNOWN
}
