package dev.skew.judge.verdict;

import dev.skew.judge.verdict.Verdict.Kind;
import java.util.List;

/**
 * The table of verdicts: what a rule can be seen to do, and what follows from it. Among the
 * observations of one source, the earliest row decides. The rows for assumptions and missing data
 * precede those that they excuse, so that neither is held against a rule.
 */
public enum Behavior {
  /** It fires all the time by design. */
  HEARTBEAT(Kind.NOT_TESTED, Credit.FULL, Fix.NONE),
  /** The tuning stopped before its last run. */
  UNFINISHED(Kind.NOT_TESTED, Credit.FULL, Fix.NONE),
  /** Its query, or a recording rule that it reads, ends in an error, always or at times. */
  QUERY_FAILS(Kind.FAILS_TO_EVALUATE, Credit.FULL, Fix.LOGIC),
  /** No value meets its condition, or it selects a name that the system does not have. */
  NEVER_TRUE(Kind.CANNOT_FIRE, Credit.NOISE_ONLY, Fix.MAYBE_SETTING),

  // Without a fault

  /** It fires, but perhaps only because of the simulated traffic, sizes or series. */
  FIRES_ON_ASSUMPTION(Kind.NOT_TESTED, Credit.NONE, Fix.NONE),
  /** It fires on a healthy system, and faults move its value toward silence. */
  FIRES_UNTIL_FAULT(Kind.ALWAYS_FIRES, Credit.NOISE_ONLY, Fix.LOGIC),
  /** It keeps firing on a healthy system. */
  FIRES_WHEN_HEALTHY(Kind.ALWAYS_FIRES, Credit.NOISE_ONLY, Fix.MAYBE_SETTING),
  /** It keeps firing on a harmless condition that never ends. */
  NEVER_RESOLVES(Kind.ALWAYS_FIRES, Credit.FULL, Fix.MAYBE_SETTING),
  /** It fires on a harmless condition that no setting can tell from a fault. */
  FIRES_WHEN_HARMLESS(Kind.NOISY, Credit.FULL, Fix.LOGIC),
  /** It fires at times without a fault; on a history, more often than its budget allows. */
  FALSE_ALARMS(Kind.NOISY, Credit.FULL, Fix.MAYBE_SETTING),

  // Limits of the evidence

  /** It looks further back than any fault lasted. */
  NEEDS_MORE_TIME(Kind.NOT_REACHED, Credit.NOISE_ONLY, Fix.NONE),
  /** The series that it reads are missing, or cover too little time. */
  LACKS_DATA(Kind.NOT_TESTED, Credit.NOISE_ONLY, Fix.NONE),
  /** It does not fire in a replay that may differ from the incident. */
  SILENT_ON_ASSUMPTION(Kind.NOT_TESTED, Credit.NOISE_ONLY, Fix.NONE),

  // In faults and incidents

  /** A larger fault takes its value further from firing. */
  INVERTED(Kind.MISSED, Credit.NOISE_ONLY, Fix.MAYBE_SETTING),
  /** It fires for far less than its threshold suggests, or long after recovery. */
  OVERSENSITIVE(Kind.NOISY, Credit.NOISE_ONLY, Fix.MAYBE_SETTING),
  /** It fires only when nothing is left, as with a threshold in the wrong unit. */
  FIRES_TOO_LATE(Kind.MISSED, Credit.NOISE_ONLY, Fix.MAYBE_SETTING),
  /** It detects some faults, but not a flapping state or the smallest real incident. */
  BLIND_SPOT(Kind.MISSED, Credit.FULL, Fix.LOGIC),
  /** No longer or larger fault would fire it: the state flaps, or the resource is used up. */
  SILENT_AT_ANY_SIZE(Kind.MISSED, Credit.NOISE_ONLY, Fix.LOGIC),
  /** It is silent in a fault that is aimed at it, or fires only briefly, by chance or afterward. */
  MISSES_AIMED_FAULT(Kind.MISSED, Credit.NOISE_ONLY, Fix.MAYBE_SETTING),
  /** It misses a fault or incident that shows in the team's own scenario or history. */
  MISSES_INCIDENT(Kind.MISSED, Credit.FULL, Fix.MAYBE_SETTING),
  /** It fired in a history, and only the team knows whether that was noise. */
  AWAITS_REVIEW(Kind.UNDECIDED, Credit.FULL, Fix.NONE),
  /** It fires for an incident, or in most runs of a fault. */
  FIRES_FOR_FAULT(Kind.DETECTS, Credit.FULL, Fix.NONE),
  /** No fault took it to its threshold for long enough, but a real one might. */
  FAULT_FALLS_SHORT(Kind.NOT_REACHED, Credit.NOISE_ONLY, Fix.NONE),
  /** Nothing shows that the faults or incidents are for it, or other rules catch them. */
  NOT_CONCERNED(Kind.NOT_REACHED, Credit.FULL, Fix.NONE);

  /** What has to change in the rule. */
  private enum Fix {
    NONE,
    /** The observation does not rule out another threshold or {@code for}. */
    MAYBE_SETTING,
    /** Another threshold or {@code for} would only hide the defect. */
    LOGIC
  }

  private final Kind kind;
  private final Credit credit;
  private final Fix fix;

  Behavior(Kind kind, Credit credit, Fix fix) {
    this.kind = kind;
    this.credit = credit;
    this.fix = fix;
  }

  public Observation seen(String sentence) {
    return new Observation(this, sentence, List.of(), List.of());
  }

  Kind kind() {
    return kind;
  }

  Credit credit() {
    return credit;
  }

  boolean isLogicError() {
    return fix == Fix.LOGIC;
  }
}
