package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.Keyword;

/** What a draft replays. */
public enum ReplayKind implements Keyword {
  /** A fault that the record names. */
  CAUSE,
  /** Only what users saw. */
  SYMPTOM,
  /** Nothing: the run has no fault. */
  NONE
}
