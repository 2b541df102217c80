package dev.skew.alerts.audit;

import dev.skew.kernel.text.Keyword;

/** The weight of a finding, from the highest to the lowest. */
public enum Level implements Keyword {
  /** The inputs prove that an alert cannot notify, or always does. */
  ERROR,
  /** The inputs show a defect, whose effect can depend on something else. */
  WARNING,
  /** A remark, or a defect under an assumption. It does not fail an audit. */
  NOTE
}
