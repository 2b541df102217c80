package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;
import java.util.EnumSet;
import java.util.Set;

/** What a phrase of {@code phrases.txt} or {@code window.txt} says. */
enum Cue implements Keyword {
  /** Cancels the next few words. */
  NEGATION,
  /** Cancels the rest of the sentence. */
  HYPOTHESIS,
  /** Looks like a fact about the impact, but is none. */
  IGNORED,

  /** Marks the start of the impact. */
  BEGINS,
  /** Trouble happens at this time, rather than being seen. */
  ONSET,
  FIRST_REPORT,
  REPORT,
  /** A person sees trouble, which can be much older. */
  NOTICED,
  /** People are already working on the incident. */
  RESPONSE,
  CHANGE,
  /** Trouble of a server, which users need not notice. */
  FAULT,
  /** Trouble of users. */
  SYMPTOM,
  /** Marks the end of the impact. */
  ENDS,
  MITIGATED,
  RECOVERED,
  /** The end of the response, which can be long after the end of the impact. */
  CLOSED,
  /** Qualifies a recovery. */
  INCOMPLETE,
  SERVER,
  PERSISTS,
  /** Repeats what is known. */
  CONFIRMATION,
  /** The row is about an earlier time. */
  PAST,
  /** The row is not about production. */
  ELSEWHERE,
  /** The impact began before it was noticed. */
  EARLIER,
  EPISODES,
  DURATION,
  /** A duration that may count from the detection or the declaration. */
  RESPONSE_TIME,
  /** The time until the impact was noticed. */
  DELAY,

  STATUS,
  FAILED_SHARE,
  SUCCESS_SHARE,
  LATENCY,
  /** Marks the nearest figure as that of normal operation. */
  USUAL,
  /** A share or a latency that is marked in this way. It has no phrases of its own. */
  USUAL_FIGURE,
  TOTAL,
  MOST,
  SOME,
  /** A part of the users, whatever is said of them. */
  SUBSET,
  /** A share of the users, requests or servers, whatever is said of them. */
  PORTION,
  SLOW,

  ITSELF,
  PROVIDER,
  ROLLBACK,
  FAILOVER,
  SCALING,
  RESTART,
  FIX,
  /** A repair only if a recovery follows. */
  ACTION,
  /** A repair that replaces a provisional one. */
  PERMANENT,

  /** A label that gives the meaning of the time or duration after it. */
  FIELD,
  IMPACT_SECTION,
  SUMMARY_SECTION,
  CAUSE_SECTION,
  RESOLUTION_SECTION,
  LESSONS_SECTION,
  PLANS_SECTION,
  /** An action item, or the text of a template. */
  INSTRUCTION;

  static final Set<Cue> TROUBLE = EnumSet.of(BEGINS, FIRST_REPORT, REPORT, FAULT, SYMPTOM);
  static final Set<Cue> FIGURES = EnumSet.of(FAILED_SHARE, SUCCESS_SHARE, LATENCY);
  static final Set<Cue> RELIEF = EnumSet.of(ENDS, MITIGATED, RECOVERED, CLOSED);

  /** The cues of a repair, most specific first. Each has the name of an {@link Ending}. */
  static final Set<Cue> REPAIRS = EnumSet.range(ITSELF, FIX);

  private static final Set<Cue> UNCONDITIONAL =
      EnumSet.of(EARLIER, ELSEWHERE, INCOMPLETE, PAST, INSTRUCTION);

  private static final Set<Cue> NEVER_IGNORED =
      EnumSet.of(
          IGNORED,
          USUAL,
          PORTION,
          RESPONSE,
          RESPONSE_TIME,
          FIELD,
          PAST,
          EARLIER,
          RESOLUTION_SECTION);

  /** Whether a negation or a hypothesis cancels it. */
  boolean isClaim() {
    return !UNCONDITIONAL.contains(this);
  }

  /** Whether a phrase that ends inside this one does not count, as in "errors stopped". */
  boolean hides(Cue inner) {
    boolean isSymptom = inner == SYMPTOM || inner == TOTAL || inner == SLOW;
    return this == IGNORED
        ? !REPAIRS.contains(inner) && !NEVER_IGNORED.contains(inner)
        : (isSymptom && this == FAULT) || ((isSymptom || inner == REPORT) && RELIEF.contains(this));
  }
}
