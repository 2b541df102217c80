package dev.skew.rehearse.incident.draft;

import java.util.BitSet;
import java.util.Set;

/**
 * A rule that matches a clause.
 *
 * @param matched the positions of the phrase's words
 * @param skipReason why it suggests no command, such as a negation; empty if it can suggest one
 */
record Mention(PhraseRule rule, Clause clause, BitSet matched, String skipReason) {

  private static final Set<String> NEGATIONS =
      Words.of("no not never nothing none neither nor unable");
  private static final Set<String> UNSUCCESSFUL =
      Words.of("attempt attempts attempted tried tries trying try fails failed aborted refused");
  private static final Set<String> ENDED =
      Words.of(
          """
          ends ended over clears cleared resolved resolves heals healed subsides subsided gone
          recovers recovered normal baseline stops stopped ceases ceased disappears disappeared
          finishes finished completes completed
          """);
  private static final Set<String> HEALTHY = Words.of("up healthy online");
  private static final Set<String> RETURNING = Words.of("back again comes came now");
  private static final Set<String> USER_FACING =
      Words.of("login email password url dashboard download button ui css");
  private static final Set<String> NOT_PRODUCTION =
      Words.of("staging sandbox dev development preprod qa minikube");
  private static final Set<String> SERVER_TIMEOUTS = Words.of("election heartbeat lock lease");
  private static final Set<String> REPAIRED =
      Words.of(
          "fixed fixes fix repaired corrected removed reverted mitigated patched killed evicted");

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
            || isFalling(clause)
            || isZero(clause))) {
      effective = rule.ending(PhraseRule.Kind.RECOVERY);
    } else if (rule.isFault() && rest.hasAny(REPAIRED) && !rule.topic().equals("crash")) {
      effective = rule.ending(PhraseRule.Kind.ACTION);
    }
    return new Mention(effective, clause, matched, skipReason(rule, effective, clause, matched));
  }

  private static String skipReason(
      PhraseRule rule, PhraseRule effective, Clause clause, BitSet matched) {
    Clause rest = clause.without(matched);
    if (clause.hasAny(USER_FACING) && !rule.topic().equals("load") && !clause.has(RowToken.HOST)) {
      return "about the product, not its infrastructure";
    }
    if (clause.tokens().stream().map(RowToken::value).anyMatch(HostNames::isUnsimulated)) {
      return "about a system that Skew does not simulate";
    }
    if (clause.hasAny(NOT_PRODUCTION) && !clause.has(RowToken.HOST) && rule.isFault()) {
      return "not about production";
    }
    if (rule.topic().equals("timeout") && clause.hasAny(SERVER_TIMEOUTS)) {
      return "a server setting, which a run cannot change";
    }
    if (clause.word(clause.indexOf("full") - 1).matches("almost|nearly")
        || (rule.topic().equals("crash")
            && clause.word(clause.indexOf("down") + 1).equals("to")
            && clause.has("down"))) {
      return "a level, not a failure";
    }
    int without = clause.indexOf("without");
    if ((rest.hasAny(NEGATIONS) && !(isNoLonger(rest) && rule.isFault()))
        || (without >= 0 && without < matched.length())) {
      return "a negation";
    }
    if (effective.kind() == PhraseRule.Kind.ACTION
        && rest.hasAny(UNSUCCESSFUL)
        && !isAttribute(clause)) {
      return "an attempt that may not have succeeded";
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
        && (clause.hasAny(RETURNING) || !clause.hasAny(HEALTHY));
  }

  /** Whether it starts a new outage of a node. */
  boolean interrupts() {
    boolean isOutage = rule.kind() == PhraseRule.Kind.FAULT && rule.topic().matches("crash|pause");
    return skipReason.isEmpty() && !isFinding() && (isOutage || rule.isRestart());
  }

  private static boolean isNoLonger(Clause rest) {
    return rest.has("no") && (rest.has("longer") || rest.has("more"));
  }

  /** Not "over 200 ms" or "5x normal", which are sizes. */
  private static boolean endsAt(Clause clause, int index) {
    return switch (clause.word(index)) {
      case "over" -> index == clause.tokens().size() - 1;
      case "normal", "baseline" -> clause.word(index - 1).matches("to|is|are|now");
      case "stops", "stopped" -> !clause.word(index + 1).endsWith("ing");
      default -> ENDED.contains(clause.word(index));
    };
  }

  /** As in "latency is back to 4 ms" or "loss drops to 1%". */
  private static boolean isFalling(Clause clause) {
    return !clause.has("clock")
        && !clause.has("clocks")
        && clause.positions().anyMatch(index -> fallsAt(clause, index));
  }

  private static boolean fallsAt(Clause clause, int index) {
    return clause.word(index).matches("back|drops|dropped|falls|fell|down")
        && clause.word(index + 1).matches("to|below|under")
        && clause.word(index + 2).matches("DURATION|PERCENT|NUMBER");
  }

  /** As in "replication lag is zero". */
  private static boolean isZero(Clause clause) {
    return clause.tokens().get(clause.tokens().size() - 1).value().matches("0(%|m?s)?");
  }

  /** As in "the failed member". */
  private static boolean isAttribute(Clause clause) {
    return clause.word(clause.indexOf("failed") - 1).matches("the|a");
  }
}
