package dev.skew.rehearse.scenario;

/** What the faults of a scenario reproduce of an incident. */
public enum Replayed implements Labelled.ByName {
  /** What went wrong, so that a change to the system can be tested against it. */
  CAUSE,
  /** Only what users saw. */
  SYMPTOM
}
