package dev.skew.rehearse.incident.draft;

import java.util.BitSet;
import java.util.Optional;

/**
 * A rule that matches a clause.
 *
 * @param matched the positions of the phrase's words
 * @param skipReason why it suggests no command, such as a negation; empty if it can suggest one
 */
record Mention(PhraseRule rule, Clause clause, BitSet matched, Optional<String> skipReason) {

  /**
   * Interprets a match in its clause: "packet loss stopped" is a recovery, and "no packet loss" is
   * ignored.
   */
  static Mention of(PhraseRule rule, Clause clause, BitSet matched) {
    Clause rest = clause.without(matched);
    PhraseRule effective = rule;
    if (rule.isFault()
        && (isNoLonger(rest)
            || clause.word(0).equals("end")
            || clause.positions().anyMatch(index -> !matched.get(index) && endsAt(clause, index))
            || (clause.says("falling") && !clause.says("clock"))
            || isZero(clause))) {
      effective = rule.ending(PhraseRule.Kind.RECOVERY);
    } else if (rule.isFault() && rest.says("repaired") && !rule.topic().equals("crash")) {
      effective = rule.ending(PhraseRule.Kind.ACTION);
    }
    return new Mention(
        effective, clause, matched, skipReason(rule, effective, clause, rest, matched));
  }

  private static Optional<String> skipReason(
      PhraseRule rule, PhraseRule effective, Clause clause, Clause rest, BitSet matched) {
    if (clause.says("user-facing") && !rule.topic().equals("load") && !clause.has(RowToken.HOST)) {
      return Optional.of("about the product, not its infrastructure");
    }
    if (clause.tokens().stream().map(RowToken::value).anyMatch(HostNames::isUnsimulated)) {
      return Optional.of("about a system that Skew does not simulate");
    }
    if (clause.says("not-production") && !clause.has(RowToken.HOST) && rule.isFault()) {
      return Optional.of("not about production");
    }
    if (rule.topic().equals("timeout") && clause.says("server-timeout")) {
      return Optional.of("a server setting, which a run cannot change");
    }
    if (clause.says("almost-full") || (rule.topic().equals("crash") && clause.says("down-to"))) {
      return Optional.of("a level, not a failure");
    }
    int without = clause.indexOf("without");
    if ((rest.says("negation") && !(isNoLonger(rest) && rule.isFault()))
        || (without >= 0 && without < matched.length())) {
      return Optional.of("a negation");
    }
    if (effective.kind() == PhraseRule.Kind.ACTION
        && rest.says("unsuccessful")
        && !clause.says("failed-thing")) {
      return Optional.of("an attempt that may not have succeeded");
    }
    return clause.mood().skipReason;
  }

  boolean isFinding() {
    return clause.mood() == Clause.Mood.FINDING;
  }

  /** Whether it reports that a node has just come back, as opposed to confirming its health. */
  boolean isReturn() {
    return rule.kind() == PhraseRule.Kind.RECOVERY
        && rule.ends().contains("crash")
        && skipReason.isEmpty()
        && !isFinding()
        && (clause.says("returning") || !clause.says("healthy"));
  }

  /** Whether it starts a new outage of a node. */
  boolean interrupts() {
    boolean isOutage = rule.kind() == PhraseRule.Kind.FAULT && rule.topic().matches("crash|pause");
    return skipReason.isEmpty() && !isFinding() && (isOutage || rule.isRestart());
  }

  private static boolean isNoLonger(Clause rest) {
    return rest.has("no") && (rest.has("longer") || rest.has("more"));
  }

  /** Not "stopped responding", which is a fault. */
  private static boolean endsAt(Clause clause, int index) {
    return clause.says("ended", index)
        || (clause.word(index).matches("stops|stopped") && !clause.word(index + 1).endsWith("ing"));
  }

  /** Whether a clause ends with a zero, as in "replication lag is zero". */
  private static boolean isZero(Clause clause) {
    return clause.tokens().get(clause.tokens().size() - 1).value().matches("0(%|m?s)?");
  }
}
