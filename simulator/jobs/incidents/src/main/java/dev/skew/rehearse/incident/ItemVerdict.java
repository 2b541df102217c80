package dev.skew.rehearse.incident;

import dev.skew.kernel.text.Keyword;

/**
 * What an action item changes in the replay of an incident.
 *
 * @param text the effect in words, with its size or reason
 */
public record ItemVerdict(Effect effect, String text) {

  public static final ItemVerdict NO_EFFECT = new ItemVerdict(Effect.NO_EFFECT, "no effect");

  /** The labels are the values of {@code effect} in JSON. */
  public enum Effect implements Keyword {
    PREVENTS,
    REDUCES,
    PAGES_SOONER,
    NO_EFFECT,
    WORSE,
    NOT_TESTED
  }
}
