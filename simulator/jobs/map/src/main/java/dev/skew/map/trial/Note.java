package dev.skew.map.trial;

/**
 * A remark on the runs.
 *
 * @param isCaveat false if it only describes what went as planned
 */
public record Note(String text, boolean isCaveat) {
  public static Note caveat(String text) {
    return new Note(text, /* isCaveat= */ true);
  }
}
