package dev.skew.rehearse.incident.draft;

import java.util.BitSet;

/** Whether a clause that matches a fault describes somebody removing something on purpose. */
enum Removal {
  NONE,

  /** A repair only if its object has a fault or is replaced, as in "db-1 is terminated". */
  OF_ANYTHING,

  /** The removal of something broken, as in "terminated the crashed instance". */
  OF_BROKEN;

  static Removal of(Mention mention) {
    Clause clause = mention.clause();
    int size = clause.tokens().size();
    int verb = clause.positions().filter(i -> clause.says("removal", i)).findFirst().orElse(-1);
    if (verb < 0 || clause.says("unintended")) {
      return NONE;
    }
    boolean isPassive = verb == size - 1 || clause.word(verb - 1).matches("is|are|was|were|been");
    int from = isPassive ? 0 : verb + 1;
    int to = isPassive ? verb : size;
    BitSet fault = mention.matched();
    if (clause.slice(from, to).says("broken")
        || (fault.nextSetBit(0) >= from && fault.length() <= to)) {
      return OF_BROKEN;
    }
    return fault.get(verb) ? OF_ANYTHING : NONE;
  }
}
