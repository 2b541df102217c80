package dev.skew.world.check;

import dev.skew.kernel.text.Keyword;

/** What a checker concludes. */
public enum Verdict implements Keyword {
  /** Everything was examined and nothing was wrong. */
  PASSED,
  /** At least one violation was found. */
  FAILED,
  /** No violation was found, but something could not be examined within the stated bound. */
  UNDECIDED
}
