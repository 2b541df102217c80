package dev.skew.observe.alert;

import dev.skew.kernel.text.Keyword;

/** The state of an alert. */
public enum AlertState implements Keyword {
  /** The expression does not return its series; an alert that fired is resolved. */
  INACTIVE,
  /** Active, but for less than the {@code for} duration. */
  PENDING,
  FIRING
}
