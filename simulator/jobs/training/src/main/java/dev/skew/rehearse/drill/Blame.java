package dev.skew.rehearse.drill;

import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * The reason for one lost write, as far as it is known when the write is lost. The responders'
 * clock is known only at the end, so whether they were late is decided then.
 *
 * @param unrepairedNanos when the cause was last present, for a loss that a repair would have
 *     stopped
 */
record Blame(LossReason reason, OptionalLong unrepairedNanos) {

  static Blame of(LossReason reason) {
    return new Blame(reason, OptionalLong.empty());
  }

  /** A reason that holds only if there was still time for a prompt repair. */
  static Blame ifPrompt(LossReason reason, long unrepairedNanos) {
    return new Blame(reason, OptionalLong.of(unrepairedNanos));
  }

  /**
   * @param isPrompt whether a repair at some time is prompt
   */
  LossReason decide(LongPredicate isPrompt) {
    return unrepairedNanos.stream().allMatch(isPrompt) ? reason : LossReason.DELAY;
  }
}
