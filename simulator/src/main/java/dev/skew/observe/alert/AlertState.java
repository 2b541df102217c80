package dev.skew.observe.alert;

import dev.skew.kernel.text.Keyword;

/** How far an alert has come. */
public enum AlertState implements Keyword {
  /** Its series is not there; where it has fired, it is resolved. */
  INACTIVE,
  /** Its series is there, but not yet for long enough. */
  PENDING,
  FIRING
}
