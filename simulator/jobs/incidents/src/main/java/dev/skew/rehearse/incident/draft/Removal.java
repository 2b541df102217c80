package dev.skew.rehearse.incident.draft;

import java.util.BitSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Whether a clause that matches a fault describes somebody removing something on purpose. */
enum Removal {
  NONE,

  /** A repair only if its object has a fault or is replaced, as in "db-1 is terminated". */
  OF_ANYTHING,

  /** As in "terminated the crashed instance". */
  OF_BROKEN;

  private static final Pattern VERB =
      Pattern.compile(
          "(terminat|replac|delet|remov|wip|recycl|recreat)(e|es|ed|ing)|(kill|destroy)(s|ed|ing)?"
              + "|drain(s|ed|ing)");
  private static final Set<String> BROKEN =
      Words.of(
          """
          broken faulty failed failing unhealthy stuck hung dead bad unresponsive frozen wedged
          corrupt corrupted affected problematic notready degraded misbehaving impaired crashed
          """);

  /** An accident, another node, or the kernel's doing. */
  private static final Set<String> UNINTENDED =
      Words.of(
          "mistake mistakenly accident accidentally unexpectedly wrong another second oom kernel");

  static Removal of(Mention mention) {
    Clause clause = mention.clause();
    int size = clause.tokens().size();
    int verb =
        clause
            .positions()
            .filter(i -> VERB.matcher(clause.word(i)).matches())
            .findFirst()
            .orElse(-1);
    if (verb < 0 || clause.hasAny(UNINTENDED)) {
      return NONE;
    }
    boolean isPassive = verb == size - 1 || clause.word(verb - 1).matches("is|are|was|were|been");
    int from = isPassive ? 0 : verb + 1;
    int to = isPassive ? verb : size;
    BitSet fault = mention.matched();
    if (clause.slice(from, to).hasAny(BROKEN)
        || (fault.nextSetBit(0) >= from && fault.length() <= to)) {
      return OF_BROKEN;
    }
    return fault.get(verb) ? OF_ANYTHING : NONE;
  }
}
