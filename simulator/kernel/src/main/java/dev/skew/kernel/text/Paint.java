package dev.skew.kernel.text;

/** What a highlighted piece of text means to the reader. The output device chooses its color. */
public enum Paint {
  GOOD,
  BAD,
  WORST,
  FAINT,
  STRONG
}
