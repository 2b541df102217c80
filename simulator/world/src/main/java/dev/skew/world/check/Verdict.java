package dev.skew.world.check;

import dev.skew.kernel.text.Keyword;

/** The conclusion of a checker. */
public enum Verdict implements Keyword {
  /** Everything was examined and no violation was found. */
  PASSED,
  /** At least one violation was found. */
  FAILED,
  /** No violation was found, but something could not be examined within the stated bound. */
  UNDECIDED
}
