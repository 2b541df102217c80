package dev.skew.world.clock;

import dev.skew.kernel.text.Keyword;

/** The log messages of chronyd, other than steps. */
public enum ChronyMessage implements Keyword {
  STARTING,
  EXITING,
  SELECTED_SOURCE,
  NO_SOURCES,
  NO_SELECTABLE_SOURCES,
  NO_MAJORITY,
  /** A clock update corrects more than {@code logchange}. */
  CLOCK_WRONG,
  /** Another program has stepped the clock by more than ten seconds. */
  JUMP_DETECTED,
  /** An offset exceeds {@code maxchange}, and is ignored. */
  CHANGE_IGNORED,
  /** An offset exceeds {@code maxchange} once too often. */
  CHANGE_FATAL
}
