package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;

/** Why a lost write counts against the responders, or why it does not. */
public enum LossReason implements Keyword {
  NEEDLESS_ROLLBACK(
      Charge.ACTION, "lost in a failover, restore or erasure although a working server had them"),
  SECOND_LEADER(Charge.ACTION, "lost to a second primary or cluster that you created"),
  WRONG_CLOCK(Charge.ACTION, "lost to a clock that you set wrong"),
  ERASED_BEFORE_COPY(Charge.ACTION, "erased before you had copied them from the second cluster"),

  DELAY(Charge.OTHER, "lost because the cause was not repaired within 10m"),
  NOT_COPIED(Charge.OTHER, "not copied from the second cluster"),

  /** The write was in a system without a ledger, whose own check does not excuse it. */
  UNEXPLAINED(Charge.OTHER, "not explained by a failed server"),

  FAULT(Charge.NONE, "destroyed by the fault within the time for a prompt repair"),
  FAILED_SERVER(Charge.NONE, "only on failed or replaced servers"),
  AFTEREFFECT(Charge.NONE, "lost after the repair to timestamps from the future"),

  /** The store discards writes by its configuration, as with clocks that always differ. */
  UNRELATED(Charge.NONE, "discarded for a reason other than the fault");

  private enum Charge {
    ACTION,
    OTHER,
    NONE
  }

  private final Charge charge;
  private final String phrase;

  LossReason(Charge charge, String phrase) {
    this.charge = charge;
    this.phrase = phrase;
  }

  /** Whether such a write lowers the medal for data loss. */
  public boolean counts() {
    return charge != Charge.NONE;
  }

  /** Whether an action lost it, so that it also lowers the medal for harm. */
  boolean isHarm() {
    return charge == Charge.ACTION;
  }

  /** The words that follow a number of such writes. */
  String phrase() {
    return phrase;
  }
}
