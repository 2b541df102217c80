package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;

/** Why a lost write counts against the responders, or why it does not. */
public enum LossReason implements Keyword {
  ACTION(true, "lost through your actions"),
  DELAY(true, "lost because the repair took over 10m"),
  NOT_COPIED(true, "not copied from the second cluster"),

  /** The write was in a system without a ledger, whose own check does not excuse it. */
  UNEXPLAINED(true, "not explained by a failed server"),

  FAULT(false, "destroyed by the fault before a prompt repair"),
  FAILED_SERVER(false, "only on failed or replaced servers"),
  AFTEREFFECT(false, "lost after the repair to timestamps from the future"),

  /** The store discards writes by its configuration, as with clocks that always differ. */
  UNRELATED(false, "discarded for a reason other than the fault");

  private final boolean counts;
  private final String phrase;

  LossReason(boolean counts, String phrase) {
    this.counts = counts;
    this.phrase = phrase;
  }

  /** Whether such a write lowers the medal for data loss. */
  public boolean counts() {
    return counts;
  }

  /** The words that follow a number of such writes. */
  String phrase() {
    return phrase;
  }
}
